package org.asyndgan.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;

/**
 * A report that reads from the top: alarms, the answer for each hospital, predictions, one chart, pictures, and then folded details.
 *
 * @param alarms what the reader must know before using the data set, as plain text
 * @param scores at least one, each of another training set
 * @param measuredAtSites see {@link HospitalAnswer}
 * @param predictions {@link PredictionExamples}, as HTML; may be empty
 * @param pictures real and synthetic images, as HTML
 * @param details {@linkplain Html#details folded sections}, which follow those about the scores
 */
public record ResultPage(
        String title,
        List<String> alarms,
        List<UNetScore> scores,
        Map<String, SiteScore> measuredAtSites,
        String predictions,
        String pictures,
        List<String> details) {

    private static final String VERDICT_TERMS = "A U-Net is a neural network that segments images. Dice measures how"
            + " well its result overlaps the true mask, from 0 (not at all) to 1 (perfectly). A site is one hospital."
            + " Test patients are kept out of training; an image without a patient id counts as one patient."
            + " A difference is called clear, however small it is, if its 95 % interval excludes 0.";

    private static final String CHART_TERMS =
            "Each row is the same U-Net with different training data, scored on the test"
                    + " patients of all sites. The dot is its Dice, averaged over patients and classes. The line is the 95 %"
                    + " interval, which shows how much the result depends on the choice of test patients; it is missing if"
                    + " they are too few. Differences are computed patient by patient, so they can be clear although two"
                    + " lines overlap.";

    private static final String SITES_LEGEND =
            "Each U-Net is scored on the site’s own test patients, and on those of the other sites if there are any."
                    + " “Minus own images” is its gain over the U-Net that was trained on the site’s own images; a negative number is a loss.";

    /** Renders a self-contained page. */
    public String html() {
        Utility utility = Utility.of(scores);
        List<String> page = new ArrayList<>();
        alarms.forEach(alarm -> page.add(Html.paragraph("alarm", alarm)));
        page.add(Html.heading("Is the model better than a hospital’s own?"));
        page.add(new HospitalAnswer(scores, measuredAtSites).html());
        var healthy = new HealthyPatients(scores);
        healthy.summary().ifPresent(text -> page.add(Html.note(text) + Html.table(healthy.table())));
        page.add(Html.note(VERDICT_TERMS));
        page.add(Html.paragraph("private", "This page shows real images. Do not publish it with the data set."));
        if (!predictions.isEmpty()) {
            page.add(Html.heading("Predictions for test patients") + predictions);
        }
        page.add(Html.heading("What the synthetic data set is worth"));
        page.add(Html.verdict(utility.verdict()));
        page.add(DiceChart.figure(scores));
        page.add(Html.note(CHART_TERMS));
        page.add(trainingSets());
        page.add(Html.heading("Real and synthetic images"));
        page.add(pictures);
        page.add(Html.heading("Details"));
        if (!utility.sites().isEmpty()) {
            page.add(Html.details(
                    "What each site gains or loses",
                    Html.note(SITES_LEGEND),
                    Html.table(utility.siteTable().withoutEmptyColumns()),
                    Html.note(utility.legend())));
        }
        page.add(Html.details("All scores", new ScoreTable(scores).html()));
        page.addAll(details);
        return Html.page(title, page);
    }

    private String trainingSets() {
        return Html.terms(scores.stream()
                .map(score -> score.trainedOn().kind())
                .distinct()
                .sorted(DiceChart.ORDER)
                .map(kind -> Map.entry(kind.label(), explanation(kind)))
                .toList());
    }

    private static String explanation(TrainingSet.Kind kind) {
        return switch (kind) {
            case ASYNDGAN -> "The synthetic data set alone, without any real image.";
            case REAL_ALL -> "The real images of all sites, as if the hospitals could pool them.";
            case FEDAVG ->
                "The sites train one U-Net on their real images by averaging its weights (FedAvg). Together they take as many steps as the final model has had.";

            case FINAL ->
                "The final model: the U-Net from the synthetic images, after the sites have fine-tuned it in a few rounds. It has taken more steps than the others, and weights have left the sites.";
            case OWN -> "The real images of that site alone.";
            case ADAPTED -> "The final model, after further steps on the real images of that site.";
            case BOTH -> "First the synthetic data set (pre-training), and then the real images of that site.";
        };
    }
}
