package org.asyndgan.generator.algorithm.image;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.mask.DraftMask;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.ClassLayout;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.DraftGrid;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.SliceContext;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.GeneratorArchitecture.Condition;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.StateDictionary;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;

/**
 * Generates the whole images of a case: the draft of each slice, and then its refinement. It uses the weights that the
 * networks have at that time. Not thread-safe.
 *
 * @param network the network that the discriminators have trained
 * @param schedule with which the drafts are sampled
 */
public record CaseRenderer(RunSettings run, Network network, Optional<DenoisingNetwork> draft, NoiseSchedule schedule)
        implements AutoCloseable {

    /** The draft network is fastest per slice at about this batch size. */
    private static final int SLICES_PER_PASS = 8;

    /** The refiner's noise is renewed over this many thin slices. */
    private static final double SLICES_PER_NOISE = 3;

    /**
     * Creates the networks of a file that {@link #weights} has made. The caller closes the result.
     *
     * @throws IllegalArgumentException if the tensors do not fit the settings
     */
    public static CaseRenderer open(RunSettings run, NoiseSchedule schedule, NetworkFile file) {
        CaseRenderer renderer = open(run, schedule);
        try {
            StateDictionary.assign(renderer.network.parameters(), file.tensorsWithoutDraft());
            renderer.draft.ifPresent(network -> StateDictionary.assign(network.parameters(), file.draftTensors()));
            return renderer;
        } catch (IllegalArgumentException e) {
            renderer.close();
            throw e;
        }
    }

    /** Creates a run's networks with their initial weights. The caller closes the result. */
    public static CaseRenderer open(RunSettings run) {
        return open(run, NoiseSchedule.DEFAULT);
    }

    private static CaseRenderer open(RunSettings run, NoiseSchedule schedule) {
        return new CaseRenderer(run, run.generatorNetwork().open(0), DraftStyle.network(run), schedule);
    }

    /** Returns the current weights of both networks, with more metadata. */
    public NetworkFile weights(Map<String, String> metadata) {
        NetworkFile file = NetworkFile.of("generator", run, network.parameters(), metadata);
        return draft.map(own -> file.withDraft(own.parameters())).orElse(file);
    }

    /** Generates all slices of a case; see {@link #render(CaseMask, Style, Seed, Predicate)}. */
    public List<TrainingSample> render(CaseMask mask, Style style, Seed seed) {
        List<TrainingSample> samples = new ArrayList<>();
        render(mask, style, seed, samples::add);
        return samples;
    }

    /**
     * Generates the slices of a case in order. Their labels are without the body class, and their padding is black.
     *
     * @param mask with the run's classes; its body is ignored if the style has none
     * @param consumer returns false to stop
     * @return false if the consumer has stopped it
     */
    public boolean render(CaseMask mask, Style style, Seed seed, Predicate<TrainingSample> consumer) {
        ClassLayout layout = run.classLayout();
        Frame frame = mask.frame();
        // The networks have learnt from masks that the sites padded in this way.
        List<LabelMap> shown = new LazyList<>(
                mask.depth(),
                z -> style.hasBodies() ? mask.slice(z) : frame.mirrored(inClassesOf(style, mask.slice(z))));
        Optional<Iterator<Draft>> drafts = draft.map(own -> drafts(own, mask, style, seed.at("draft")));
        for (int z = 0; z < mask.depth(); z++) {
            LabelMap slice = shown.get(z);
            Condition condition = drafts.isPresent()
                    ? GeneratorInput.withDraft(run, slice, drafts.get().next(), Crop.whole(slice), style, seed.value())
                    : GeneratorInput.ofMask(run, slice, style.site(), seed.value());
            FloatTensor image =
                    image(condition.atHeight(z * DraftSampler.distance(run) / SLICES_PER_NOISE), slice, style);
            var sample = new TrainingSample(image, layout.toLabels(slice));
            if (!consumer.test(sample.transformed(frame::cleared, frame::cleared))) {
                return false;
            }
        }
        return true;
    }

    /** Samples the drafts of a case's slices as they are needed. */
    private Iterator<Draft> drafts(DenoisingNetwork own, CaseMask mask, Style style, Seed seed) {
        DraftGrid grid = run.draftGrid(mask.fieldOfView(), Dihedral.IDENTITY);
        var context = new SliceContext(
                IntStream.range(0, mask.depth()).toArray(),
                run.image().sliceSpacing(),
                z -> style.draft().adapted(inClassesOf(style, grid.nearest(mask.slice(z))), style.hasBodies()),
                run.classLayout());
        List<DraftMask> masks = new LazyList<>(
                mask.depth(),
                z -> new DraftMask(grid.of(inClassesOf(style, mask.slice(z))), context.at(z, grid.side())));
        DraftSampler sampler = DraftSampler.ofVolume(run, own, schedule, style, seed);
        return LazyList.partition(masks, SLICES_PER_PASS).stream()
                .flatMap(pass -> sampler.next(List.copyOf(pass)).stream())
                .map(image -> new Draft(image, grid))
                .iterator();
    }

    private LabelMap inClassesOf(Style style, LabelMap mask) {
        return style.hasBodies()
                ? mask
                : run.classLayout().toClasses(run.classLayout().toLabels(mask));
    }

    /** Returns the finished image [C, H, W] in [-1, 1] for the condition of a whole mask. */
    public FloatTensor image(Condition condition, LabelMap mask, Style style) {
        FloatTensor refined = network.forward(run.generatorNetwork().inputs(condition), condition.seed())
                .get(GeneratorArchitecture.IMAGE)
                .row(0);
        FloatTensor image = style.draft().inOwnColours(refined);
        return style.hasBodies() ? style.withBlackBackground(BodyMask.withCleanBackground(image, mask), mask) : image;
    }

    /** Closes the networks. Call it only on the result of {@link #open}. */
    @Override
    public void close() {
        network.close();
        draft.ifPresent(DenoisingNetwork::close);
    }
}
