package org.asyndgan.imaging.inspect;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.TextFile;
import org.asyndgan.base.format.Json;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.base.format.StoredFormat;
import org.asyndgan.imaging.names.SiteName;
import org.asyndgan.imaging.problem.DatasetException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;

/** A {@link SiteProfile} as JSON, in a file named after its site. Parsing is strict, because the file is untrusted. */
public final class ProfileFile {

    private static final int MAX_BYTES = 256 << 10;
    private static final int MAX_NAMES = 1024;
    private static final JsonMapper JSON = Json.MAPPER
            .rebuild()
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .changeDefaultNullHandling(_ -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    private ProfileFile() {}

    /** Writes the {@linkplain SiteProfile#shareable shareable} part of a profile, or fails with ADG-624. */
    public static void write(Path file, SiteProfile profile, boolean withholdsStatistics) {
        String json = StoredFormat.stated(JSON.valueToTree(profile.shareable(withholdsStatistics)))
                        .toPrettyString() + "\n";
        try {
            AtomicFile.write(file, temporary -> Files.writeString(temporary, json));
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE,
                    "Cannot write " + file + ": " + FileErrors.reason(e) + ". Choose another file with --profile.",
                    e);
        }
    }

    /** Reads one file per site; fails with ADG-229 if one is invalid, or as {@link DataProfile#requireWithinLimits}. */
    public static DataProfile read(List<Path> files) {
        Map<String, SiteProfile> sites = new HashMap<>();
        for (Path file : files) {
            SiteProfile profile = read(file);
            String site = SiteName.of(file.getFileName().toString().replaceFirst("\\..*", ""));
            if (!SiteName.isAllowed(site) || sites.put(site, profile) != null) {
                throw new DatasetException(
                        ErrorCode.PROFILE_INVALID,
                        "The name of profile " + file
                                + " is not a valid site name, or occurs twice. Name each file after its site, such as mercy.json.");
            }
        }
        var data = new DataProfile(sites);
        data.requireWithinLimits("in the profiles");
        return data;
    }

    private static SiteProfile read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] json = in.readNBytes(MAX_BYTES + 1);
            if (json.length > MAX_BYTES) {
                throw invalid(file, "it is larger than 256 KiB");
            }
            SiteProfile profile = JSON.treeToValue(
                    Migrations.profile("Profile " + file, JSON.readTree(TextFile.decode(json))), SiteProfile.class);
            if (profile == null
                    || profile.classNames().size() + profile.regions().size() > MAX_NAMES) {
                throw invalid(file, "it is empty or has more than " + MAX_NAMES + " names");
            }
            Grid grid = profile.grid();
            double maxView = grid.hasVolumes() ? 16_000 : Integer.MAX_VALUE;
            if (DoubleStream.of(grid.pixelSpacing(), grid.sliceSpacing()).anyMatch(mm -> mm < 1e-4 || mm > 1000)
                    || Math.max(grid.fieldOfView(), grid.length()) > maxView) {
                throw invalid(file, "its spacing or field of view cannot be in mm");
            }
            return profile;
        } catch (JacksonException e) {
            // Jackson's own message may quote the file.
            String line = e.getLocation() == null
                    ? ""
                    : " near line " + e.getLocation().getLineNr();
            boolean isOutOfRange =
                    e instanceof ValueInstantiationException && e.getCause() instanceof IllegalArgumentException;
            throw invalid(
                    file, isOutOfRange ? e.getCause().getMessage() : "a field is malformed, unknown or missing" + line);
        } catch (IOException e) {
            throw invalid(file, FileErrors.reason(e));
        }
    }

    private static DatasetException invalid(Path file, String why) {
        return new DatasetException(
                ErrorCode.PROFILE_INVALID,
                "Profile " + file + " cannot be used: " + why
                        + ". Ask the site for the file that `asyndgan inspect --profile` writes.");
    }
}
