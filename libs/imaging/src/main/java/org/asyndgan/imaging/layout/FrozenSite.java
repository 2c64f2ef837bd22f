package org.asyndgan.imaging.layout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.Sha256;
import org.asyndgan.base.format.Json;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.base.format.StoredFormat;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A site's folder that holds no images, but the {@link FileList} of another folder. Every command that takes a site's folder
 * takes this one too, which is how a local run hands its frozen cases to its workers.
 *
 * <p>Methods that read fail with ADG-711 if the list is missing or damaged.
 */
public record FrozenSite(Path path) {

    private static final String FILE_NAME = "file-list.json";

    static boolean isOne(Path folder) {
        return Files.isRegularFile(folder.resolve(FILE_NAME)) && !DatasetFolder.hasImageFolders(folder);
    }

    /** Freezes a site's cases with their split, patients and classes. Fails with ADG-206 if a file cannot be read. */
    public void write(SiteFolder site) throws IOException {
        write(FileList.ofSettled(site));
    }

    /** Writes the list atomically, with the path of its files. */
    public void write(FileList list) throws IOException {
        ObjectNode stored = Json.MAPPER
                .createObjectNode()
                .put("folder", list.folder().toAbsolutePath().toString())
                .set("list", Json.MAPPER.readTree(list.toJson()));
        PrivateFiles.write(path.resolve(FILE_NAME), Json.MAPPER.writeValueAsBytes(StoredFormat.stated(stored)));
    }

    public FileList list(FileList.Checksums checksums) {
        Path file = path.resolve(FILE_NAME);
        try {
            JsonNode stored = Migrations.unchanged(file, Json.MAPPER.readTree(Files.readAllBytes(file)));
            Path folder = Path.of(stored.required("folder").stringValue());
            return FileList.fromJson(stored.required("list").toString(), folder, checksums);
        } catch (JacksonException _) {
            throw unusable("the list of files is cut off or damaged");
        } catch (IOException e) {
            throw unusable(FileErrors.reason(e));
        }
    }

    /** Returns the listed cases, without comparing their checksums. */
    public SiteFolder open() {
        try {
            return list(Sha256::ofFile).open(path.resolve("links"));
        } catch (IOException e) {
            throw unusable(FileErrors.reason(e));
        }
    }

    private CodedException unusable(String reason) {
        return new CodedException(
                ErrorCode.RUN_DATA_CHANGED,
                "The run's images cannot be found through " + path.resolve(FILE_NAME) + ": " + reason
                        + ". Restore that folder, or start a new run.");
    }
}
