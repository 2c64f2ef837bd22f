package org.asyndgan.runs.report;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.format.Json;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.dataset.Versions;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import tools.jackson.databind.ObjectMapper;

/**
 * The results of a local run or of an evaluation, as JSON and as one self-contained page.
 *
 * @param scores the scores of all U-Nets, starting with the one trained on synthetic images
 * @param wallSeconds time from the start of the command to the last score
 * @param provenance start time, machine, versions and settings, by name
 * @param alarms what the user must read before using the data set, most serious first
 * @param rounds what the sites have replied to the trainer
 */
public record RunReport(
        String run,
        long seed,
        List<UNetScore> scores,
        double wallSeconds,
        Map<String, Object> provenance,
        List<String> alarms,
        RoundResult rounds) {
    private static final String TERMS = "A U-Net is a neural network that segments images. Dice measures how"
            + " well its result overlaps the true mask, from 0 (not at all) to 1 (perfectly). A site is one hospital."
            + " Test patients are kept out of training; an image without a patient id counts as one patient."
            + " A difference is called clear, however small it is, if its 95 % interval excludes 0.";

    private static final ObjectMapper JSON = Json.MAPPER
            .rebuild()
            .addMixIn(UNetScore.class, WithoutPatients.class)
            .build();

    /**
     * Creates a report that ends at the current time.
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
        provenance.put("memory", (memory >> 20) + " MiB");
        provenance.putAll(Versions.all());
        provenance.putAll(extra);
        provenance.putAll(run.values());
        double seconds = Duration.between(start, Instant.now()).toMillis() / 1000.0;
        return new RunReport(run.name(), run.seed(), scores, seconds, provenance, List.of(), RoundResult.NONE);
    }

    public RunReport with(RoundResult result) {
        return new RunReport(run, seed, scores, wallSeconds, provenance, alarms, result).withAlarms(result.warnings());
    }

    /** Returns a report in which these alarms precede the others. */
    public RunReport withAlarms(List<String> first) {
        List<String> all = Stream.concat(first.stream(), alarms.stream()).toList();
        return new RunReport(run, seed, scores, wallSeconds, provenance, all, rounds);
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
     * @throws CodedException ADG-624 if a file cannot be written
     */
    public void writeTo(RunFolder folder, String predictions, String pictures) {
        folder.write("report.json", JSON.valueToTree(this).toPrettyString());
        folder.write("utility.csv", utility().csv());
        folder.write("report.html", html(predictions, pictures));
    }

    private String html(String predictions, String pictures) {
        Utility utility = utility();
        List<String> page = new ArrayList<>();
        alarms.forEach(alarm -> page.add(Html.paragraph("alarm", alarm)));
        page.add(Html.heading("Is the model better than a hospital’s own?"));
        page.add(new HospitalAnswer(scores, rounds.finalScores()).html());
        var healthy = new HealthyPatients(scores);
        healthy.summary().ifPresent(text -> page.add(Html.note(text) + Html.table(healthy.table())));
        page.add(Html.note(TERMS));
        page.add(Html.paragraph(
                "private", "This page shows real images and names patients. Do not publish it with the data set."));
        page.add(Html.heading("Predictions for test patients") + predictions);
        page.add(Html.heading("What the synthetic data set is worth"));
        page.add(Html.verdict(utility.verdict()));
        page.add(new ScoreTables(scores).html());
        rounds.results().forEach(result -> page.add(Html.note(result)));
        page.add(Html.heading("Real and synthetic images") + pictures);
        if (!utility.sites().isEmpty()) {
            page.add(Html.details(
                    "What each site gains or loses",
                    Html.table(utility.siteTable().withoutEmptyColumns()),
                    Html.note(utility.legend())));
        }
        return Html.page("AsynDGAN run " + run, page);
    }

    /** Renders predictions of the final model in a run's folder or, without one, of its synthetic U-Net. */
    public String predictions(Path folder, RunSettings settings, List<SiteFolder> tested) {
        Optional<UNetScore> ofFinal = scores.stream()
                .filter(score -> score.trainedOn().equals(TrainingSet.FINAL))
                .findFirst();
        return PredictionExamples.html(
                folder.resolve(ofFinal.isPresent() ? ModelFiles.FINAL : ModelFiles.NETWORK),
                ofFinal.orElse(scores.get(0)),
                settings,
                tested);
    }

    @JsonIgnoreProperties("patients")
    private interface WithoutPatients {}
}
