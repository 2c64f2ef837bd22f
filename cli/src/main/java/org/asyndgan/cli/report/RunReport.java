package org.asyndgan.cli.report;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.cli.dataset.SyntheticFolder;
import org.asyndgan.cli.dataset.Versions;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.plan.RunMemory;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;

/**
 * The results of a finished run, as stored in {@code report.json}.
 *
 * @param sites the sites, ordered by name; empty in the report of a segmentation trainer
 * @param scores the scores of all U-Nets, starting with the one trained on synthetic images
 * @param wallSeconds time from the start of the command to the last score
 * @param provenance start time, machine, versions and settings, by name
 * @param training the GAN summary; empty in the report of a segmentation trainer
 * @param alarms what the user must read before using the data set, most serious first
 * @param rounds what the sites have replied to the trainer
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record RunReport(
        String run,
        long seed,
        List<SiteTraffic> sites,
        List<UNetScore> scores,
        double wallSeconds,
        Map<String, Object> provenance,
        Optional<GanSummary> training,
        List<String> alarms,
        RoundResult rounds) {
    private static final ObjectMapper JSON =
            new ObjectMapper().registerModule(new Jdk8Module()).addMixIn(UNetScore.class, WithoutPatients.class);

    /**
     * Creates a report that ends at the current time and has no GAN summary.
     *
     * @param extra settings in addition to the run settings, by name
     */
    public static RunReport of(RunSettings run, Map<String, Object> extra, Instant start, List<UNetScore> scores) {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        Map<String, Object> provenance = new LinkedHashMap<>();
        provenance.put("startedAt", start.toString());
        provenance.put("system", System.getProperty("os.name") + " " + System.getProperty("os.arch"));
        provenance.put("processors", Runtime.getRuntime().availableProcessors());
        provenance.put("memory", RunMemory.size(memory));
        provenance.putAll(Versions.all());
        provenance.putAll(extra);
        provenance.putAll(run.values());
        double seconds = Duration.between(start, Instant.now()).toMillis() / 1000.0;
        return new RunReport(
                run.name(),
                run.seed(),
                List.of(),
                scores,
                seconds,
                provenance,
                Optional.empty(),
                List.of(),
                RoundResult.NONE);
    }

    public RunReport with(List<SiteTraffic> traffic, GanSummary gan) {
        return new RunReport(run, seed, traffic, scores, wallSeconds, provenance, Optional.of(gan), alarms, rounds)
                .withAlarms(gan.warnings());
    }

    public RunReport with(RoundResult result) {
        return new RunReport(run, seed, sites, scores, wallSeconds, provenance, training, alarms, result)
                .withAlarms(result.warnings());
    }

    /** Returns a report in which these alarms precede the others. */
    public RunReport withAlarms(List<String> first) {
        List<String> all = Stream.concat(first.stream(), alarms.stream()).toList();
        return new RunReport(run, seed, sites, scores, wallSeconds, provenance, training, all, rounds);
    }

    @JsonProperty
    public Utility utility() {
        return Utility.of(scores);
    }

    /** Returns the alarms, followed by the verdict on the scores. */
    public String verdict() {
        return (String.join(" ", alarms) + " " + utility().verdict()).strip();
    }

    /**
     * Writes {@code report.json} and {@code utility.csv}, then {@code report.html}.
     *
     * @param predictions examples of the model's masks, as HTML
     * @param pictures real beside synthetic images, as HTML
     * @param previews images from the training, as HTML; may be empty
     * @throws CodedException ADG-703 if a file cannot be written
     */
    public void writeTo(RunFolder folder, String predictions, String pictures, String previews) {
        folder.write("report.json", JSON.valueToTree(this).toPrettyString());
        folder.write("utility.csv", utility().csv());
        folder.write(
                "report.html",
                ReportPage.html(this, predictions, pictures, previews, SyntheticFolder.of(folder.path())));
    }

    /** Renders predictions of the final model in a trainer's state folder or, without one, of its synthetic U-Net. */
    public String predictions(Path trainer, RunSettings settings, List<SiteFolder> tested) {
        Optional<UNetScore> ofFinal = scores.stream()
                .filter(score -> score.trainedOn().equals(TrainingSet.FINAL))
                .findFirst();
        return PredictionExamples.html(
                trainer.resolve(ofFinal.isPresent() ? ModelFiles.FINAL : ModelFiles.NETWORK),
                ofFinal.orElse(scores.get(0)),
                settings,
                tested);
    }

    @JsonIgnoreProperties("patients")
    private interface WithoutPatients {}

    /**
     * The Kafka traffic and the share of one site. Bytes are counted as stored by the broker.
     *
     * @param images number of real training images, which stayed at the site
     * @param batches number of batches that the site answered
     * @param gradients number of gradients that were folded
     * @param share empty if the generator has not reported it
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record SiteTraffic(
            String name,
            long images,
            long batches,
            long gradients,
            long bytesIn,
            long bytesOut,
            Optional<SiteShare> share) {}

    /**
     * A summary of the GAN's training.
     *
     * @param generator the generator's {@code parameters} and {@code stepsPerSecond}, if it has reported them
     * @param copyCheck a description of the sites' copy check results
     * @param warnings the generator's warnings about the new masks
     * @param method says which generator made the data set
     * @param draftLoss the draft network's loss by step; empty without a draft
     * @param adversarialLoss the adversarial loss by site and step
     * @param discriminatorLoss the discriminator loss by site and step; empty for a site that does not share it
     */
    public record GanSummary(
            long steps,
            Map<String, Number> generator,
            String copyCheck,
            List<String> warnings,
            String method,
            Map<Long, Double> draftLoss,
            Map<String, Map<Long, Double>> adversarialLoss,
            Map<String, Map<Long, Double>> discriminatorLoss) {}
}
