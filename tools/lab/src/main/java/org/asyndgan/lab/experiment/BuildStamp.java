package org.asyndgan.lab.experiment;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.Sha256;

/**
 * Ties a folder of runs to one build, so that the scores of older code are never taken for those of the current code.
 *
 * @param hash of the contents of all jars. Building the same sources again gives the same jars
 */
record BuildStamp(String hash) {

    private static final String FILE = "build.sha256";

    static BuildStamp ofClassPath() {
        return of(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(Files::isRegularFile)
                .toList());
    }

    static BuildStamp of(List<Path> jars) {
        try (var out = new DigestOutputStream(OutputStream.nullOutputStream(), Sha256.newDigest())) {
            for (Path jar : jars) {
                Files.copy(jar, out);
            }
            return new BuildStamp(
                    HexFormat.of().formatHex(out.getMessageDigest().digest()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Stamps a new or empty folder, and accepts one that has this stamp.
     *
     * @throws CodedException ADG-702 for any other folder, and ADG-624 if it cannot be written
     */
    void claim(Path runs) {
        Path stamp = runs.resolve(FILE);
        try (Stream<Path> entries = Files.list(Files.createDirectories(runs))) {
            if (entries.findAny().isEmpty()) {
                AtomicFile.write(stamp, file -> Files.writeString(file, hash));
            } else if (!Files.exists(stamp) || !Files.readString(stamp).equals(hash)) {
                throw new CodedException(
                        ErrorCode.RUN_EXISTS,
                        "The runs in " + runs + " were not started by `quality` with this build, so their scores"
                                + " would say nothing about it. Choose a new folder with --runs, or check out the"
                                + " sources that started them.");
            }
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE,
                    "The folder " + runs + " cannot be written: " + FileErrors.reason(e)
                            + ". Choose another with --runs.",
                    e);
        }
    }
}
