package org.asyndgan.unet;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.unet.dice.PatientScore;
import org.asyndgan.unet.dice.SegmentationScore;

/**
 * The score of one U-Net on the {@linkplain TestSet test cases}.
 *
 * @param samples number of training samples
 * @param score the score on all test cases
 * @param sites the score on each site's test cases, by site name
 * @param patients each site's test patients, in the same order for all U-Nets of a comparison; never published
 */
@JsonPropertyOrder("name")
@JsonIgnoreProperties(value = "name", allowGetters = true)
public record UNetScore(
        TrainingSet trainedOn,
        int samples,
        SegmentationScore score,
        Map<String, SegmentationScore> sites,
        Map<String, List<PatientScore>> patients) {

    public UNetScore {
        Objects.requireNonNull(trainedOn, "the training set is missing");
        sites = Collections.unmodifiableMap(new TreeMap<>(sites));
        patients = Collections.unmodifiableMap(new TreeMap<>(patients));
    }

    /** Averages over the patients of each site, and over all of them. Every site needs at least one. */
    public static UNetScore of(TrainingSet trainedOn, int samples, Map<String, List<PatientScore>> patients) {
        Map<String, SegmentationScore> sites = new TreeMap<>();
        List<PatientScore> all = new ArrayList<>();
        new TreeMap<>(patients).forEach((site, ofSite) -> {
            sites.put(site, PatientScore.mean(ofSite));
            all.addAll(ofSite);
        });
        return new UNetScore(trainedOn, samples, PatientScore.mean(all), sites, patients);
    }

    /** Whether these scores meet the {@link PatientMinimum}. It is all or none, since a missing one follows from their mean. */
    public static boolean arePublishable(Collection<SegmentationScore> scores) {
        return scores.stream().allMatch(one -> isEnough(one.patients()) && isEnough(withForeground(one)));
    }

    private static boolean isEnough(int patients) {
        return patients == 0 || PatientMinimum.isMetBy(patients);
    }

    /** A healthy patient's Dice is undefined or 0, so it hides no other. One target always covers all foreground. */
    private static int withForeground(SegmentationScore score) {
        return score.classes().values().stream()
                .mapToInt(SegmentationScore::patients)
                .max()
                .orElse(score.patients());
    }

    /** The name of the training set, which the JSON repeats for people and scripts. */
    @JsonProperty
    public String name() {
        return trainedOn.name();
    }

    /** Returns the Dice score averaged over the classes, in [0, 1]. */
    public double dice() {
        return score.dice();
    }
}
