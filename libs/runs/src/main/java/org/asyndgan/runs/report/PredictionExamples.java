package org.asyndgan.runs.report;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.labels.LabelReader;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.StateDictionary;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.Segmenter;
import org.asyndgan.unet.UNetScore;

/** Shows a U-Net's result for its best, median and worst test patient, with the true and the predicted outlines. */
public final class PredictionExamples {

    private static final int SIDE = 384;
    private static final int TRUE_COLOUR = 0xFFD400;
    private static final int PREDICTED_COLOUR = 0x00C8FF;
    private static final int COMMON_COLOUR = 0x32D74B;

    private final RunSettings run;
    private final Segmenter segmenter;

    private PredictionExamples(RunSettings run, Segmenter segmenter) {
        this.run = run;
        this.segmenter = segmenter;
    }

    /**
     * Renders the examples, which are real images, and the scores of all test patients.
     *
     * @param score that of these weights on the test cases of these sites
     * @throws CodedException ADG-626 if the weights cannot be read
     */
    public static String html(Path weights, UNetScore score, RunSettings run, List<SiteFolder> sites) {
        try (Network network = new RunNetworks(run).uNet().open(0)) {
            StateDictionary.assign(
                    network.parameters(), NetworkFile.read(weights).tensors());
            var examples = new PredictionExamples(run, new Segmenter(run, network));
            List<String> figures = new ArrayList<>();
            chosen(score, sites).forEach((patient, rank) -> figures.add(examples.figure(rank, patient)));
            return Html.note("These are the masks of " + HospitalAnswer.nameOf(score.trainedOn())
                            + ". The true outlines are yellow, the predicted ones blue, and they are green where both agree. Each patient is shown by the slice or picture with the largest label"
                            + (ChannelView.allOf(run).size() > 1 && !run.isRgb()
                                    ? ", in the channel " + view(run).name()
                                    : "")
                            + ".")
                    + "<div class=\"predictions\">" + String.join("\n", figures) + "</div>"
                    + new PatientTables(sites).html(score);
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.WEIGHTS_INVALID,
                    "The weights " + weights + " cannot be read (" + FileErrors.reason(e)
                            + "). Delete the score beside them, and repeat the command.",
                    e);
        }
    }

    private static Map<ScoredPatient, String> chosen(UNetScore score, List<SiteFolder> sites) {
        List<ScoredPatient> ranked = new ArrayList<>(ScoredPatient.allOf(score, sites));
        ranked.removeIf(patient -> !patient.score().hasGroundTruth());
        ranked.sort(Comparator.comparingDouble(patient -> -patient.score().dice()));
        Map<ScoredPatient, String> chosen = new LinkedHashMap<>();
        if (!ranked.isEmpty()) {
            chosen.put(ranked.get(0), "Best");
            chosen.put(ranked.get(ranked.size() / 2), "Median");
            chosen.put(ranked.getLast(), ranked.size() == 1 ? "The only patient with a finding" : "Worst");
        }
        return chosen;
    }

    private String figure(String rank, ScoredPatient patient) {
        LabelReader labels = patient.site().labelReader();
        LoadedCase shown = patient.cases().stream()
                .map(files -> LoadedCase.read(
                        patient.site(), files, labels, run.image().reading()))
                .max(Comparator.comparingInt(
                        one -> one.label().size() - one.label().histogram()[0]))
                .orElseThrow();
        Scan scan = shown.scan();
        LabelMap truth = shown.classes(run.classTable());
        int z = IntStream.range(0, scan.slices())
                .boxed()
                .min(Comparator.comparingInt(
                        slice -> truth.slice(slice, scan.height()).histogram()[0]))
                .orElseThrow();
        Resize size = DatasetSettings.resized(SIDE, Modality.GREY)
                .scaled(scan.height(), scan.width(), scan.spacing()[1], scan.spacing()[2]);
        FloatTensor image = scan.normalized(run.dataset(), size).apply(z);
        byte[] png = outlined(
                run.isRgb() ? image : view(run).of(image),
                size.of(truth.slice(z, scan.height())),
                size.of(segmenter.slicesOf(scan, part -> {}).get(z)));
        return Html.figure(
                rank + ": Dice " + TextTable.decimal(patient.score().dice(), 2) + ", "
                        + patient.score()
                                .surface()
                                .map(one -> "HD95 " + TextTable.decimal(one.hd95(), 1) + " "
                                        + one.unit().symbol() + ", ")
                                .orElse("")
                        + patient.site().name() + ", " + shown.file().name(),
                Picture.element(png, "prediction"));
    }

    private static ChannelView view(RunSettings run) {
        return ChannelView.allOf(run).getFirst();
    }

    private byte[] outlined(FloatTensor image, LabelMap truth, LabelMap predicted) {
        var picture = new BufferedImage(truth.width(), truth.height(), BufferedImage.TYPE_INT_RGB);
        int stride = run.isRgb() ? truth.size() : 0;
        for (int p = 0; p < truth.size(); p++) {
            int colour = EightBit.level(image.at(p)) << 16
                    | EightBit.level(image.at(p + stride)) << 8
                    | EightBit.level(image.at(p + 2 * stride));
            if (isOutline(predicted, p)) {
                colour = isOutline(truth, p) && truth.at(p) == predicted.at(p) ? COMMON_COLOUR : PREDICTED_COLOUR;
            } else if (isOutline(truth, p)) {
                colour = TRUE_COLOUR;
            }
            picture.setRGB(p % truth.width(), p / truth.width(), colour);
        }
        return PngFile.encoded(picture);
    }

    /** The pixels on both sides of a border count, so the line is two pixels wide. */
    private static boolean isOutline(LabelMap mask, int p) {
        int width = mask.width();
        int own = mask.at(p);
        return (p >= width && mask.at(p - width) != own)
                || (p + width < mask.size() && mask.at(p + width) != own)
                || (p % width > 0 && mask.at(p - 1) != own)
                || (p % width < width - 1 && mask.at(p + 1) != own);
    }
}
