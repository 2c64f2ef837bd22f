package org.asyndgan.command.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.asyndgan.core.protocol.SampleOrigin;
import org.asyndgan.core.protocol.SyntheticSample;
import org.asyndgan.core.protocol.WeightsOrigin;
import org.asyndgan.core.segmentation.UNetScore;
import org.asyndgan.experiment.TextTable;

/**
 * The data card of a synthetic data set: contents, scores, privacy and limits of use.
 *
 * <p>It is read outside the federation, so it names no site.
 *
 * @param run its name
 * @param samples all, at least one
 * @param scores the network that learnt from the set, and those that learnt from real images; empty where none is scored yet
 */
record DataCard(String run, List<SyntheticSample> samples, List<UNetScore> scores) {

    private static final String UNBOUND = ", so nothing bounds what an image may tell of a real one.";

    /** The card in Markdown. */
    String text() {
        SyntheticSample first = samples.get(0);
        SampleOrigin origin = first.origin();
        return """
                # Synthetic data set of the run %s

                %d synthetic images with their masks, %d x %d pixels, %s, 8 bits. One generator drew them after %d steps of training \
                against the discriminators of %d %s, which kept their real images.%s

                ## What it is worth

                %s

                ## Privacy

                - Masks: %s
                - Images: %s
                - Copies: %s

                ## What it must not be used for

                - Diagnosis, treatment, or any decision about a person.
                - To find out who the patients were.
                - As a test set. Evaluate networks on real images.

                ## Origin and licence

                Made by AsynDGAN %s, run %s, seed %d.

                Licence: not given yet. Before you share the data set, write here what the sites have agreed to.
                """
                .formatted(
                        run,
                        samples.size(),
                        first.labels().width(),
                        first.labels().height(),
                        first.image().dim(0) == 1 ? "grey" : "RGB",
                        first.generatedBy().step(),
                        origin.sites(),
                        origin.sites() == 1 ? "site" : "sites",
                        origin.initialWeights().map(DataCard::initialWeights).orElse(""),
                        worth(),
                        masks(origin),
                        images(origin),
                        copies(origin),
                        Versions.all().get("asyndgan"),
                        run,
                        origin.seed());
    }

    private String worth() {
        if (scores.isEmpty()) {
            return "It is not scored yet. `./asyndgan segment` trains a U-Net on it and scores that on real images.";
        }
        return scores.stream()
                .map(uNet -> "| " + learntFrom(uNet.name()) + " | " + uNet.pairs() + " | "
                        + TextTable.decimal(uNet.dice(), 3) + " | "
                        + TextTable.decimal(uNet.score().hd95(), 1) + " |")
                .collect(Collectors.joining(
                        "\n",
                        """
                        Scores of the same U-Net on held-out real images, by training set. Lower HD95 is better.

                        | trained on | pairs | Dice | HD95, pixels |
                        | --- | --- | --- | --- |
                        """,
                        ""));
    }

    private static String learntFrom(String uNet) {
        return switch (uNet) {
            case UNetScore.ASYNDGAN -> "this data set";
            case UNetScore.REAL_ALL -> "all sites' real images";
            default -> "one site's real images";
        };
    }

    private static String initialWeights(WeightsOrigin origin) {
        if (origin.runs() == 0) {
            return "\n\nThe training began with weights of unknown origin.";
        }
        return "\n\nThe training began with weights from "
                + (origin.runs() == 1 ? "an earlier run with " : origin.runs() + " earlier runs with up to ")
                + origin.sites() + (origin.sites() == 1 ? " site and " : " sites and ") + origin.steps()
                + " steps in all."
                + (origin.complete() ? "" : " That training began with weights of unknown origin.");
    }

    private static String masks(SampleOrigin origin) {
        if (!origin.morphed()) {
            return "they were drawn for real patients, and whoever has such a mask can recognise it here.";
        }
        return "none is as it was drawn for a patient; each is put together of several and warped."
                + (origin.initialWeights().map(WeightsOrigin::morphed).orElse(true)
                        ? ""
                        : " The initial weights may have learnt from patients' own masks.");
    }

    private static String copies(SampleOrigin origin) {
        boolean hasRun = origin.sitesWithoutAlarm() + origin.sitesWithAlarm() > 0;
        return origin.copyCheck()
                + (hasRun
                        ? " This is the sites' own statement about the batches that they received during this run's training."
                        : "")
                + " No site has checked the released images."
                + (origin.sitesWithoutAlarm() + origin.sitesWithAlarm() < origin.sites()
                        ? " A site with differential privacy never runs the check, because its bound would not cover an alarm."
                        : "");
    }

    private static String images(SampleOrigin origin) {
        Optional<WeightsOrigin> initial = origin.initialWeights();
        if (origin.privacy().isPresent()) {
            return "the discriminators learnt with differential privacy, "
                    + (initial.isEmpty()
                            ? "at the weakest site with "
                            : "also those behind the initial weights. The bounds of each run's weakest site add up to ")
                    + origin.privacy().get().bound() + ". It covers the real images, not the masks.";
        }
        if (initial.isEmpty() || initial.get().privacy().isPresent()) {
            return "the discriminators learnt without differential privacy" + UNBOUND;
        }
        return initial.get().complete()
                ? "the initial weights were trained without differential privacy" + UNBOUND
                : "the initial weights may have learnt from any images without differential privacy" + UNBOUND;
    }
}
