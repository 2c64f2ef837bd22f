package org.asyndgan.segmentation.evaluation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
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
        if (replaced.stream().noneMatch(Estimate::hasInterval)) {
            return " On " + whose + ", the test set is too small to tell whether its own images, the synthetic ones or"
                    + " pre-training on the synthetic images is best.";
        }
        List<Estimate> pretrained = choices.stream()
                .map(Choice::bothMinusOwn)
                .filter(Estimate::exists)
                .toList();
        String text = " On " + whose + ", its own images "
                + outcome(
                        replaced,
                        "beat the synthetic ones",
                        "lose to the synthetic ones",
                        "do not clearly differ from the synthetic ones");
        if (pretrained.isEmpty()) {
            return text + ".";
        }
        return text + "; pre-training on the synthetic images "
                + outcome(pretrained, "hurts", "helps", "makes no clear difference") + ".";
    }

    /** Counts the sites by their difference. Only a clear difference is given a direction. */
    private static String outcome(List<Estimate> differences, String negative, String positive, String unclear) {
        Map<String, List<Estimate>> byOutcome = new LinkedHashMap<>();
        for (Estimate one : differences) {
            String outcome = one.hasInterval() ? unclear : "cannot be judged for lack of test patients";
            byOutcome
                    .computeIfAbsent(
                            one.high() < 0 ? negative : one.low() > 0 ? positive : outcome, first -> new ArrayList<>())
                    .add(one);
        }
        List<String> parts = new ArrayList<>();
        byOutcome.forEach((outcome, sites) -> parts.add(outcome
                + (differences.size() == 1 ? "" : " at " + sites.size() + " of " + differences.size() + " sites")
                + (outcome.equals(negative) || outcome.equals(positive) ? amount(sites) : "")));
        return String.join(" and ", parts);
    }

    private static String amount(List<Estimate> differences) {
        double mean =
                differences.stream().mapToDouble(Estimate::value).average().orElseThrow();
        return " (by " + TextTable.decimal(Math.abs(mean), 3) + (differences.size() > 1 ? " on average)" : ")");
    }
}
