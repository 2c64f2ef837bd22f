package org.asyndgan.runs.dataset;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.imaging.scan.IntensityMapping;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.Withdrawal;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;

/**
 * The data card of a synthetic data set: contents, scores, privacy and limits of use.
 *
 * <p>It is read outside the federation, so it names no site. All text that it does not itself contain passes through
 * {@link Markdown#text}.
 *
 * @param first any sample of the data set
 * @param cases the number of exported volumes or pictures
 * @param absentClasses the indices of the labels that no mask has
 * @param scores the scores of the U-Net trained on this data set and of the baselines; empty if not evaluated yet
 * @param validation the sites' verdict
 * @param copySearch the result of a search for copies in the data set, as a sentence; empty if there was none
 * @param appendix how {@code generate} made the cases, in Markdown; empty for a run's own data set
 */
public record DataCard(
        RunSettings run,
        SyntheticSample first,
        int cases,
        List<Integer> absentClasses,
        List<UNetScore> scores,
        DatasetValidation validation,
        Optional<String> copySearch,
        String appendix) {

    private static final String SHARES =
            "The planned share is the weight that the run gave a site. The actual share is the site's part of the summed weight of all gradients; it is lower"
                    + " than planned if the site was away. Async mode raises a site's small gradients and clips its large ones; the share after"
                    + " clipping is the site's part of their summed size. The data set has no masks or style of a site that had"
                    + " withdrawn, had an unresolved copy alarm, or was suspended or revoked when it was published, or that"
                    + " had less than a tenth of its planned share. In a run with a draft, it also has none of a site whose denoiser did not teach the draft.";

    private static final String NEW_MASKS =
            "they are new, built from the shapes of several patients and deformed. The classes and rough size of a"
                    + " case follow one real case. Whoever has a patient's mask may still tell that it was used,"
                    + " especially with thin or rare structures, or if there are few patients.";

    private static final String REAL_MASKS =
            "they are annotations of real patients; anyone who has such a mask can recognise it here.";
    private static final String NO_GUARANTEE =
            "there is no formal guarantee, and so no bound on what they may reveal about real images.";
    private static final String BODY = " The same holds for the patients' body outlines, where sites shared them."
            + " They are not labelled here, but the images show them.";

    private static final String SUPPLIED_MASKS =
            "the user supplied them. If they are patients' annotations, anyone who has one can recognise it here.";
    private static final String BLENDED_BODY =
            " Body outlines are blends of the sites' patients, and may reveal who took part.";
    private static final String NO_ANATOMY =
            "\n\nOutside the labels, the images show generated texture and not real anatomy. Intensities there may be implausible.";
    private static final String COMBINED =
            "\n\nWarning: too few patients were fully annotated, so the masks combine the"
                    + " structures of different patients, or show them only in part.";
    private static final String STYLE_CHECK =
            " Each site with a denoiser has checked that it has learnt what the site's images look like for a given mask. That"
                    + " check can pass misshapen anatomy, so look at the images.";

    private static final String PROHIBITED = """
            - Diagnosis, treatment, or any decision about a person.
            - Re-identification of patients.
            - Use as a test set. Evaluate networks on real images.""";
    private static final String LICENCE =
            "Licence: not specified. Before sharing the data set, enter the terms that the sites agreed to.\n";

    /** The card in Markdown. */
    String text() {
        return String.join(
                "\n\n",
                "# Synthetic data set of the run " + Markdown.text(run.name()),
                Markdown.text(validation.anonymousText()),
                summary(),
                section("Contents", contents()),
                section("Sites", sites()),
                section("Utility", utility()),
                section("Privacy", privacy()),
                section("Prohibited uses", PROHIBITED),
                section("Origin and licence", provenance()),
                LICENCE + appendix);
    }

    private static String section(String title, String body) {
        return "## " + title + "\n\n" + body;
    }

    private String summary() {
        SampleOrigin origin = first.origin();
        long steps = first.generatedBy().step();
        return first.count() + " synthetic images with their masks."
                + (run.geometry().asksForVolumes() ? " They are the slices of " + count(cases, "volume") + "." : "")
                + (origin.denoisers() > 0
                        ? " The generator first learnt its draft, and was then trained for "
                                + Math.max(0, steps - run.draftSteps())
                        : " The generator was trained for " + steps)
                + " steps against the discriminators of "
                + count(origin.sites(), "site") + ", which did not share any real images. " + origin.generator()
                + (origin.denoisers() > 0 && !run.draft().unchecked() ? STYLE_CHECK : "")
                + origin.styleWarnings(run).stream()
                        .map(warning -> "\n\n" + Markdown.text(warning))
                        .collect(Collectors.joining());
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private String contents() {
        String geometry = run.dataset().hasVolumes() ? volumes() + NO_ANATOMY : pictures();
        return labels() + "\n" + channels() + "\n" + geometry + masks()
                + "\n\n`samples.bin` holds all samples again, exactly as generated, for `./asyndgan evaluate`.";
    }

    private String sites() {
        SampleOrigin origin = first.origin();
        List<String> numbers = IntStream.rangeClosed(1, origin.sites())
                .mapToObj(Integer::toString)
                .toList();
        return shares(numbers, origin.shares()).markdown() + "\n" + SHARES + withdrawals(origin);
    }

    private String privacy() {
        return "- Masks: " + maskPrivacy() + "\n- Images: " + NO_GUARANTEE + "\n- Copies: " + copies(first.origin());
    }

    /** Whether the masks are those of {@code generate --masks}. */
    private boolean areSupplied() {
        return run.generator().realMasks() && !appendix.isEmpty();
    }

    private String maskPrivacy() {
        boolean areNew = !run.generator().realMasks();
        if (areSupplied()) {
            return SUPPLIED_MASKS + (run.image().body() ? BLENDED_BODY : "");
        }
        return (areNew ? NEW_MASKS : REAL_MASKS) + (run.image().body() ? BODY : "");
    }

    private String provenance() {
        return "Generated by AsynDGAN " + Versions.all().get("asyndgan") + ", run " + Markdown.text(run.name())
                + ", seed " + first.origin().seed() + ".";
    }

    /** The table of the sites' shares, with one row per name. */
    private static TextTable shares(List<String> names, List<SiteShare> shares) {
        List<List<String>> rows = new ArrayList<>();
        for (SiteShare share : shares) {
            rows.add(List.of(
                    names.get(rows.size()),
                    TextTable.percent(share.planned()),
                    TextTable.percent(share.actual()),
                    TextTable.percent(share.clipped()),
                    TextTable.percent(share.dataset())));
        }
        return new TextTable(
                List.of("site", "planned share", "actual share", "after clipping", "share of the data set"), rows);
    }

    private static String withdrawals(SampleOrigin origin) {
        StringBuilder text = new StringBuilder();
        for (Withdrawal site : origin.withdrawals()) {
            text.append("\n\nOne site " + (site.isCopyAlarm() ? "has an unresolved copy alarm" : "withdrew")
                    + ". The generator was trained with it until step " + site.step()
                    + ", and what it learnt until then may still show in the images.");
        }
        return text.toString();
    }

    private String masks() {
        MaskComparison masks = first.origin().masks();
        String table =
                "\n\nEvery new mask was checked against the real ones. The score is the distance from a new mask to"
                        + " the nearest real one, divided by that from a real mask to the nearest other patient's. Above 1,"
                        + " new masks are stranger than a further patient would be. It comes from a trial before the data set was made,"
                        + " and with fewer than 20 real cases wrong shapes can score well. A piece is a"
                        + " connected region, its size is a geometric mean, and the thickness is twice the area over"
                        + " the perimeter. Classes of fewer than " + PatientMinimum.COUNT
                        + " patients are not listed.\n\n"
                        + masks.markdown(k -> Markdown.text(run.className(k)));
        return (masks.areCombined() ? COMBINED : "") + (masks.rows().isEmpty() ? "" : table);
    }

    private String labels() {
        StringBuilder table =
                new StringBuilder("| exported value | original label value | name |\n| --- | --- | --- |\n");
        for (int k = 0; k < run.image().labels().size(); k++) {

            int exported = areSupplied() ? run.image().labels().get(k) : k;
            table.append("| " + exported + " | " + run.image().labels().get(k) + " | "
                    + Markdown.text(NnUNetLabels.name(run, k)) + " |\n");
        }
        for (int k : absentClasses) {
            table.append("\nWarning: no mask has the class " + Markdown.text(NnUNetLabels.name(run, k))
                    + ". A network cannot learn it from this data set."
                    + (appendix.isEmpty() && !first.origin().withdrawals().isEmpty()
                            ? " It may have been lost with a site that left the run."
                            : "")
                    + "\n");
        }
        if (!run.image().regions().isEmpty()) {
            table.append("\nRegions, in original label values: "
                    + Markdown.text(String.join(", ", run.image().regions())) + ".\n");
        }
        return table.toString();
    }

    private String channels() {
        StringBuilder table =
                new StringBuilder("| channel | name | normalisation | values |\n| --- | --- | --- | --- |\n");
        for (int c = 0; c < run.channels(); c++) {
            Modality channel = run.image().modalities().get(c);
            String rule = switch (channel.normalization()) {
                case HOUNSFIELD -> "fixed window of " + channel.range(" to ") + " HU, coarser outside it";
                case FIXED -> "fixed range of " + channel.range(" to ") + ", coarser above it";
                case PERCENTILE ->
                    run.isRgb() && run.image().mapping() == IntensityMapping.SMOOTH
                            ? "none for 8 bits; a deeper picture is only scaled"
                            : "percentiles of each volume or picture";
                case NONE -> "range of the bit depth";
            };
            String unit = channel.isCt() ? "HU" : channel.isFixed() ? "the sites' unit" : "0 to 1000, no unit";
            String values = run.dataset().hasVolumes() ? unit : "0 to 255";
            table.append("| " + c + " | " + Markdown.text(channel.name()) + " | " + rule + " | " + values + " |\n");
        }
        return table.toString();
    }

    private String volumes() {
        return """
                The images are %s slices with a pixel spacing of %s mm, generated with 256 levels per channel. %s

                Before prediction, a real volume needs one NIfTI file per channel, in the order above, with CT in HU. \
                nnU-Net reorients, resamples and normalises it. The files here have the orientation %s, whatever the sites' scans had. \
                Other tools must turn a real scan to that orientation, slice it in this plane, resample it to this \
                spacing, and standardise each channel without a unit per case, for real and synthetic cases alike. \
                An oblique stack must first be placed in this plane.""".formatted(
                run.image().plane(),
                run.image().spacing(),
                run.geometry().asksForVolumes()
                        ? "Each case is one volume, with slices " + run.image().sliceSpacing() + " mm apart."
                        : "The slices of a case are independent samples and their distance is arbitrary, so train only 2d networks.",
                run.image().plane().orientation());
    }

    private String pictures() {
        return """
                The pictures have the sizes of the real ones. They were generated with at most %d pixels per side and have no \
                finer detail. PNG files have no pixel spacing.

                Before prediction, a real picture needs these channels, this normalisation to 8 bits, and the resolution \
                of the sites' pictures.""".formatted(run.image().size());
    }

    private String utility() {
        if (scores.isEmpty()) {
            return "Not evaluated at the centre. A hospital can test it on its own patients with `./asyndgan evaluate`.";
        }
        String tooFew = "fewer than " + PatientMinimum.COUNT + " test patients with foreground.";
        if (!UNetScore.arePublishable(List.of(scores.get(0).score()))) {
            return "The scores are withheld, because there are " + tooFew;
        }
        boolean showsSites = UNetScore.arePublishable(scores.get(0).sites().values());
        Utility utility = showsSites
                ? Utility.of(scores).withoutSiteNames()
                : Utility.of(scores).withoutSites();
        return utility.verdict() + (showsSites ? "" : " Scores per site are withheld, because a site has " + tooFew)
                + "\n\n" + utility.markdown() + "\n\n" + scoresOnAllPatients();
    }

    private String scoresOnAllPatients() {
        return scores.stream()
                .sorted(Comparator.comparingDouble(UNetScore::dice).reversed())
                .map(uNet -> "| " + trainedOn(uNet.trainedOn()) + " | " + uNet.samples() + " | "
                        + TextTable.decimal(uNet.dice(), 3) + " |")
                .collect(Collectors.joining("\n", """
                        Scores of the same U-Net on all held-out patients, by training set.

                        | trained on | samples | Dice |
                        | --- | --- | --- |
                        """, ""));
    }

    private static String trainedOn(TrainingSet set) {
        return switch (set.kind()) {
            case ASYNDGAN -> "this data set";
            case REAL_ALL -> "all sites' real images";
            case OWN -> "one site's real images";
            case BOTH -> "this data set and one site's real images";
            default -> set.label();
        };
    }

    private String copies(SampleOrigin origin) {
        int checking = origin.sitesWithoutAlarm() + origin.sitesWithAlarm();
        String text = origin.copyCheck();
        if (checking > 0) {
            text +=
                    " This is the sites' own statement about the batches that they received during this run's training.";
        }
        return text + " " + copySearch.map(Markdown::text).orElse("No site has checked the images in this data set.");
    }
}
