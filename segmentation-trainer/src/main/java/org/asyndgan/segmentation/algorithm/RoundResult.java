package org.asyndgan.segmentation.algorithm;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.imaging.intensity.IntensityVerdict;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.runtime.checkpoint.StateJson;

/**
 * What the sites have replied in the rounds so far. The maps are keyed by site.
 *
 * @param syntheticScores the scores of the U-Net that has seen only synthetic images
 * @param intensities how the data set's intensities compare with each site's real ones
 * @param finalScores the scores of the final model
 * @param sentUpdates the number of rounds in which each member has sent weights
 * @param averagedUpdates the number of those that arrived in time and were accepted
 * @param shrunk whether the fine-tuning began with mostly random weights
 * @param absent the members that have not confirmed the final model
 */
public record RoundResult(
        Map<String, SiteScore> syntheticScores,
        Map<String, IntensityVerdict> intensities,
        Map<String, SiteScore> finalScores,
        Map<String, Integer> sentUpdates,
        int averagedUpdates,
        boolean shrunk,
        List<String> absent) {

    /** The result before the first round, and of a run without rounds. */
    public static final RoundResult NONE = new RoundResult(Map.of(), Map.of(), Map.of(), Map.of(), 0, false, List.of());

    /** Reads what a trainer has written, or fails with {@link ErrorCode#RESULT_UNUSABLE}. */
    public static RoundResult read(Path file) {
        try {
            return StateJson.read(Files.readString(file), RoundResult.class);
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE,
                    "The result of the rounds in " + file + " cannot be read: " + FileErrors.reason(e)
                            + ". Start the trainer again.",
                    e);
        }
    }

    /** Replaces a file that {@link #read} reads. */
    public void writeTo(Path file) throws IOException {
        PrivateFiles.write(file, StateJson.write(this).getBytes(StandardCharsets.UTF_8));
    }

    public RoundResult withIntensities(Map<String, IntensityVerdict> bySite) {
        return new RoundResult(syntheticScores, bySite, finalScores, sentUpdates, averagedUpdates, shrunk, absent);
    }

    public DatasetValidation validation() {
        return new DatasetValidation(syntheticScores, intensities, sentUpdates.size());
    }

    /** The number of updates that were sent, but not averaged. */
    public int leftOutUpdates() {
        return sentUpdates.values().stream().mapToInt(Integer::intValue).sum() - averagedUpdates;
    }

    /** The results so far that are not warnings, as sentences: a good verdict, and then each site's scores. */
    public List<String> results() {
        List<String> lines = new ArrayList<>();
        if (validation().isValidated()) {
            lines.add(validation().text());
        }
        sentUpdates.forEach((site, updates) -> lines.add("Site " + site + ": synthetic U-Net "
                + scoreOf(site, syntheticScores) + "; final model " + scoreOf(site, finalScores) + "; weights sent in "
                + updates + (updates == 1 ? " round." : " rounds.")));
        return lines;
    }

    private static String scoreOf(String site, Map<String, SiteScore> scores) {
        return scores.containsKey(site) ? scores.get(site).toString() : "without a score";
    }

    /** The verdict on the data set, unless it is good. */
    public List<String> datasetWarnings() {
        return validation().isValidated() ? List.of() : List.of(validation().text());
    }

    /** What to know before using the data set or the final model, once the rounds are over. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(datasetWarnings());
        if (averagedUpdates == 0 && !sentUpdates.isEmpty()) {
            warnings.add(
                    "No site's weights were averaged, so the final model has seen only synthetic images. A site sends weights only with --send-weights, and only for a run's first data set. The rounds are skipped unless such a site answers the validation in time.");
        } else if (shrunk) {
            warnings.add("The sites' scores were poor, so the fine-tuning began with mostly random weights.");
        }
        if (leftOutUpdates() > 0) {
            warnings.add(
                    "Only " + averagedUpdates + " of the sites' " + (averagedUpdates + leftOutUpdates())
                            + " updates were averaged. The others came late, were rejected, or are of a site that left; see the trainer's log.");
        }
        if (!absent.isEmpty()) {
            warnings.add(
                    "These sites have not confirmed this final model: " + String.join(", ", absent)
                            + ". A site that is still in the run finds it on the brokers, and any other needs the file from you.");
        }
        return warnings;
    }
}
