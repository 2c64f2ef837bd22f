package org.asyndgan.segmentation.evaluation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.evaluation.Utility.Choice;
import org.asyndgan.segmentation.evaluation.Utility.Overall;
import org.asyndgan.segmentation.evaluation.Utility.Site;

/** States a {@link Utility} in a few sentences. A difference is clear if its interval excludes 0. */
final class UtilityVerdict {

    private static final Map<String, String> ALTERNATIVES = Map.of(
            TrainingSet.REAL_ALL.name(),
            "All real images together give",
            TrainingSet.DRAFT.name(),
            "The drafts without the refiner give",
            TrainingSet.FEDAVG.name(),
            "A federated U-Net gives");

    private UtilityVerdict() {}

    static String of(Utility utility) {
        Optional<Overall> ours = utility.overall().stream()
                .filter(one -> one.isOf(TrainingSet.ASYNDGAN))
                .findFirst();
        if (ours.isEmpty()) {
            return "The run has no score for AsynDGAN’s images.";
        }
        StringBuilder text = new StringBuilder("A U-Net trained on the synthetic images alone reaches Dice "
                + ours.get().dice().text(2) + " on " + utility.patients() + " held-out "
                + (utility.patients() == 1 ? "patient (or image" : "patients (or images") + " without a patient id).");
        for (Overall other : utility.overall()) {
            if (ALTERNATIVES.containsKey(other.name())) {
                text.append(" " + ALTERNATIVES.get(other.name()) + " "
                        + TextTable.decimal(other.dice().value(), 2) + relation(other.minusAsyndgan()) + ".");
            }
        }
        return text
                + onPatients("a site’s own patients", utility.sites(), Site::ownPatients)
                + onPatients("the other sites’ patients", utility.sites(), Site::otherPatients);
    }

    private static String relation(Estimate difference) {
        if (difference.low() > 0) {
            return ", clearly more";
        }
        return difference.high() < 0 ? ", clearly less" : "";
    }

    private static String onPatients(String whose, List<Site> sites, Function<Site, Choice> patients) {
        List<Choice> choices = sites.stream()
                .map(patients)
                .filter(choice -> choice.syntheticMinusOwn().exists())
                .toList();
        if (choices.isEmpty()) {
            return "";
        }
        List<Estimate> replaced =
                choices.stream().map(Choice::syntheticMinusOwn).toList();
        List<Estimate> pretrained = choices.stream()
                .map(Choice::bothMinusOwn)
                .filter(Estimate::exists)
                .toList();
        String text = " On " + whose + ", its own images "
                + outcome(
                        replaced,
                        "beat the synthetic ones",
                        "lose to the synthetic ones",
                        "tie with the synthetic ones");
        if (pretrained.isEmpty()) {
            return text + ".";
        }
        return text + "; pre-training on the synthetic images "
                + outcome(pretrained, "hurts", "helps", "changes nothing") + ".";
    }

    /** Counts the sites with a negative and with a positive difference, and those where it is clear. */
    private static String outcome(List<Estimate> differences, String negative, String positive, String zero) {
        List<Estimate> below =
                differences.stream().filter(one -> one.value() < 0).toList();
        List<Estimate> above =
                differences.stream().filter(one -> one.value() > 0).toList();
        List<String> parts = new ArrayList<>();
        if (!below.isEmpty()) {
            parts.add(negative + extent(below, differences.size()));
        }
        if (!above.isEmpty()) {
            parts.add(positive + extent(above, differences.size()));
        }
        return parts.isEmpty() ? zero : String.join(" and ", parts);
    }

    private static String extent(List<Estimate> differences, int sites) {
        long clear = differences.stream()
                .filter(one -> one.low() > 0 || one.high() < 0)
                .count();
        double mean =
                differences.stream().mapToDouble(Estimate::value).average().orElseThrow();
        String amount = "by " + TextTable.decimal(Math.abs(mean), 3);
        if (sites == 1) {
            return " (" + amount + (clear == 0 ? ", which may be chance)" : ", clearly)");
        }
        return " at " + differences.size() + " of " + sites + " sites (" + amount
                + (differences.size() > 1 ? " on average" : "")
                + (clear == 0 ? ", which may be chance)" : ", clearly at " + clear + ")");
    }
}
