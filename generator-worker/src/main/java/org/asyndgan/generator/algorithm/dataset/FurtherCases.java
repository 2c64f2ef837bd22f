package org.asyndgan.generator.algorithm.dataset;

import java.nio.file.Path;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.generator.algorithm.shape.FramedMaskModel;
import org.asyndgan.generator.algorithm.shape.MaskCheck;
import org.asyndgan.imaging.image.BinaryImage;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.MaskLimits;
import org.asyndgan.imaging.output.MaskFolder;
import org.asyndgan.protocol.RunSettings;

/**
 * Chooses the masks and styles of cases that are generated after a run.
 *
 * @param style the style of all cases; if empty, the styles are mixed as in the run's data set
 */
public record FurtherCases(GeneratorFile file, Optional<Style> style, Seed seed) {

    private static final String ADVICE = "Supply your own masks with --masks.";
    private static final int SEARCHED_BODIES = 32;
    private static final int MAX_DEPTH_RATIO = 2;

    /** The search ends at a body that contains this share of the labels, so that cases do not all get the largest. */
    private static final double GOOD_COVERAGE = 0.99;

    private static final double MIN_COVERAGE = 0.8;

    /**
     * Returns cases with new masks, which are within the same limits as those of the run's data set.
     *
     * @param required classes, among the run's with the body, that every case must contain
     * @throws IllegalArgumentException if no example has these classes
     * @throws CodedException ADG-312 if the new masks do not resemble the real ones
     */
    public List<Case> withNewMasks(int count, List<Integer> required, MaskProgress progress) {
        RunSettings run = file.run();
        MaskLimits limits = file.limits()
                .orElseThrow(() -> new CodedException(
                        ErrorCode.MASKS_UNLIKE_REAL,
                        "The run published real masks, and had too few or too varied ones to make good new masks. "
                                + ADVICE));
        List<Integer> candidates = examples(mask -> required.stream().allMatch(mask::contains));
        if (candidates.isEmpty()) {
            throw new IllegalArgumentException("The generator cannot build masks with the classes "
                    + required.stream().map(run::className).toList() + " in this style; supply them with --masks");
        }
        Templates templates = new Templates(file.masks());
        List<Integer> chosen =
                templates.withEveryClass(templates.choose(candidates, count, seed.at("templates")), candidates);
        var model = new FramedMaskModel(file.masks(), run, Set.copyOf(file.organs()), seed.at("masks"));
        // The examples are no patients, so a mask may come near them.
        var check = new MaskCheck(run, file.masks(), List.of(), limits);
        return new CheckedMasks(run, templates, check, model::sample)
                .sample(chosen, candidates, mask -> () -> mask, progress, misfits -> ADVICE).stream()
                        .map(mask -> new Case(mask.labels(), styleOf(mask.template())))
                        .toList();
    }

    /**
     * The accepted examples: those of the chosen style if there are any, because a site's draft is best on masks like
     * its own. A style with bodies cannot use those of a style without.
     */
    private List<Integer> examples(Predicate<CaseMask> isAccepted) {
        boolean needsBody = style.filter(Style::hasBodies).isPresent();
        List<Integer> accepted = IntStream.range(0, file.examples().size())
                .filter(i -> !needsBody
                        || file.style(file.examples().get(i).style().slug()).hasBodies())
                .filter(i -> isAccepted.test(file.masks().get(i)))
                .boxed()
                .toList();
        List<Integer> own = accepted.stream()
                .filter(i -> styleOf(i).site().equals(file.examples().get(i).style()))
                .toList();
        return own.isEmpty() ? accepted : own;
    }

    private Style styleOf(int example) {
        return style.orElseGet(
                () -> file.style(file.examples().get(example).style().slug()));
    }

    /**
     * Returns a case with a user's labels. If its style needs a body, it gets that of an example.
     *
     * @throws CodedException ADG-716 if the mask is far shorter or longer than the examples, or no body contains the labels
     */
    public Case withLabels(MaskFolder.Fitted own, int number, Path source) {
        requireUsualDepth(own, source);
        CaseMask labels = own.labels();
        int[] order = seed.at("example").at(number).permutation(file.examples().size());
        Style chosen = styleOf(order[0]);
        if (!chosen.hasBodies()) {
            return new Case(labels.map(file.run().classLayout()::toClasses), chosen);
        }
        List<CaseMask> candidates = IntStream.of(order)
                .mapToObj(file.masks()::get)
                .filter(mask -> mask.contains(BodyMask.BODY))
                .limit(SEARCHED_BODIES)
                .toList();
        CaseMask body = bodyAround(own, candidates)
                .orElseThrow(() -> new CodedException(
                        ErrorCode.MASK_MISFIT,
                        "The labels of " + source
                                + " lie outside the bodies that the generator knows. Give the mask the"
                                + " orientation and field of view of the sites' scans."));
        return new Case(
                CaseMask.generate(labels.depth(), z -> {
                            LabelMap outline = body.slice(z);
                            return BodyMask.added(
                                    labels.slice(z),
                                    new BinaryImage(outline.height(), outline.width(), p -> outline.at(p) > 0));
                        })
                        .within(labels.fieldOfView()),
                chosen);
    }

    /** Finds a wrong slice spacing, such as that of a file that was saved with an identity matrix. */
    private void requireUsualDepth(MaskFolder.Fitted labels, Path source) {
        IntSummaryStatistics usual = file.examples().stream()
                .mapToInt(example -> example.slices().size())
                .summaryStatistics();
        boolean isUnusual =
                labels.depth() * MAX_DEPTH_RATIO < usual.getMin() || labels.depth() > MAX_DEPTH_RATIO * usual.getMax();
        if (usual.getMax() > 1 && isUnusual) {
            throw new CodedException(
                    ErrorCode.MASK_MISFIT,
                    source + " has a depth of " + labels.depth() + " at the generator's slice spacing of "
                            + file.run().image().sliceSpacing() + " mm, but the run's volumes have " + usual.getMin()
                            + " to " + usual.getMax()
                            + " slices. Correct its spacing, or pad or crop it like the sites' scans.");
        }
    }

    private static Optional<CaseMask> bodyAround(MaskFolder.Fitted own, List<CaseMask> candidates) {
        Optional<CaseMask> best = Optional.empty();
        double highest = MIN_COVERAGE;
        for (int i = 0; i < candidates.size() && highest < GOOD_COVERAGE; i++) {
            CaseMask body = centred(BodyMask.continued(candidates.get(i)), own);
            double coverage = coverage(own.labels(), body);
            if (coverage > highest) {
                best = Optional.of(body);
                highest = coverage;
            }
        }
        return best;
    }

    /** Cuts a volume to the depth of a user's mask, or repeats its first and last slices. */
    private static CaseMask centred(CaseMask mask, MaskFolder.Fitted own) {
        int first = (mask.depth() - own.depth()) / 2;
        return new CaseMask(own.places().stream()
                .map(z -> mask.packed().get(Math.clamp(first + z, 0, mask.depth() - 1)))
                .toList());
    }

    private static double coverage(CaseMask labels, CaseMask body) {
        long labelled = 0;
        long inside = 0;
        for (int z = 0; z < labels.depth(); z++) {
            LabelMap slice = labels.slice(z);
            LabelMap outline = body.slice(z);
            for (int p = 0; p < slice.size(); p++) {
                labelled += slice.at(p) > 0 ? 1 : 0;
                inside += slice.at(p) > 0 && outline.at(p) > 0 ? 1 : 0;
            }
        }
        return labelled == 0 ? 1 : (double) inside / labelled;
    }

    /** The input of a {@code CaseRenderer}. */
    public record Case(CaseMask mask, Style style) {}
}
