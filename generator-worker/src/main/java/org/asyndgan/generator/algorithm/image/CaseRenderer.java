package org.asyndgan.generator.algorithm.image;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Parallel;
import org.asyndgan.base.Pool;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.Grey;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.networks.GeneratorPasses;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.GeneratorArchitecture.Condition;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.StateDictionary;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;

/**
 * Generates the whole images of a case: it samples their drafts, enlarges them and refines them. It uses the weights
 * that the networks have at that time. Not thread-safe.
 *
 * @param network the network that the discriminators have trained
 * @param schedule with which the drafts are sampled
 */
public record CaseRenderer(RunSettings run, Network network, Optional<DraftNetworks> draft, NoiseSchedule schedule)
        implements AutoCloseable {

    /**
     * Creates the networks of a file that {@link #weights} has made. The caller closes the result.
     *
     * @throws IllegalArgumentException if the tensors do not fit the settings
     */
    public static CaseRenderer open(RunSettings run, NoiseSchedule schedule, NetworkFile file) {
        CaseRenderer renderer = open(run, schedule);
        try {
            StateDictionary.assign(renderer.network.parameters(), file.tensorsWithoutDraft());
            renderer.draft.ifPresent(
                    own -> StateDictionary.assign(own.denoiser().parameters(), file.draftTensors()));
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
        return new CaseRenderer(run, new RunNetworks(run).generator().open(0), DraftNetworks.open(run), schedule);
    }

    /** Returns the current weights of both networks, with more metadata. */
    public NetworkFile weights(Map<String, String> metadata) {
        NetworkFile file = NetworkFile.of("generator", run, network.parameters(), metadata);
        return draft.map(own -> file.withDraft(own.denoiser().parameters())).orElse(file);
    }

    /**
     * Generates the slices of a case. Their labels are without the body class, and their padding is black.
     *
     * @param mask with the run's classes; its body is ignored if the style has none
     */
    public List<TrainingSample> render(CaseMask mask, Style style, Seed seed) {
        return List.copyOf(stages(mask, style, seed).finished());
    }

    /**
     * Generates many cases, with copies of the networks if one set leaves cores idle.
     *
     * @param stage chooses the slices, such as {@link Stages#finished}
     * @param consumer gets each case in order, with its images in 8 bits, and returns false to stop
     * @return false if the consumer has stopped it
     */
    public boolean renderAll(
            List<Order> cases,
            Function<Stages, List<TrainingSample>> stage,
            BiPredicate<Order, List<TrainingSample>> consumer) {
        int threads = draft.isPresent() ? new GeneratorPasses(run).memory(1).copiesAtOnce() : 1;
        BiFunction<CaseRenderer, Order, List<TrainingSample>> rendering = (renderer, one) ->
                inEightBits(stage.apply(renderer.stages(one.mask(), one.style(), one.seed(), one.steering())));
        if (threads == 1) {
            return Parallel.forEachWhile(cases, 1, one -> rendering.apply(this, one), consumer);
        }
        NetworkFile file = weights(Map.of());
        try (var copies = new Pool<>(() -> open(run, schedule, file), CaseRenderer::close)) {
            return Parallel.forEachWhile(
                    cases, threads, one -> copies.use(copy -> rendering.apply(copy, one)), consumer);
        }
    }

    /** Computes the slices, and keeps them with one byte per value. */
    private List<TrainingSample> inEightBits(List<TrainingSample> slices) {
        @SuppressWarnings("ArrayRecordComponent") // never compared
        record Packed(byte[] image, LabelMap labels) {}
        List<Packed> packed = slices.stream()
                .map(slice -> new Packed(EightBit.encode(slice.image()), slice.labels()))
                .toList();
        return new LazyList<>(packed.size(), z -> {
            LabelMap labels = packed.get(z).labels();
            return new TrainingSample(
                    EightBit.decode(packed.get(z).image(), run.channels(), labels.height(), labels.width()), labels);
        });
    }

    /** Returns the slices of a case, which these networks compute when they are read. Read them in order. */
    public Stages stages(CaseMask mask, Style style, Seed seed) {
        return stages(mask, style, seed, Steering.NONE);
    }

    private Stages stages(CaseMask mask, Style style, Seed seed, Steering steering) {
        // The networks have learnt from masks that the sites padded in this way.
        List<LabelMap> shown = new LazyList<>(
                mask.depth(),
                z -> style.hasBodies() ? mask.slice(z) : mask.frame().mirrored(inClassesOf(style, mask.slice(z))));
        if (draft.isEmpty()) {
            IntFunction<FloatTensor> generated = z -> refined(GeneratorInput.ofMask(
                    run, shown.get(z), style.site(), seed.at(z).value()));
            return new Stages(List.of(), List.of(), List.of(), samples(mask, style, generated));
        }
        var drafts = new CaseDrafts(
                run,
                draft.get(),
                schedule,
                style,
                mask.map(slice -> inClassesOf(style, slice)),
                seed.at("draft"),
                steering);
        BiFunction<Integer, Draft, Condition> condition = (z, own) -> {
            LabelMap slice = shown.get(z);
            return GeneratorInput.withDraft(
                    run, slice, own, Crop.whole(slice), style, seed.at(z).value());
        };
        Function<List<Draft>, List<TrainingSample>> enlarged = own ->
                samples(mask, style, z -> condition.apply(z, own.get(z)).draft().row(0));
        List<Draft> upscaled = drafts.upscaled();
        return new Stages(
                enlarged.apply(drafts.untied()),
                enlarged.apply(drafts.tied()),
                enlarged.apply(upscaled),
                samples(mask, style, z -> finished(condition.apply(z, upscaled.get(z)), shown.get(z))));
    }

    private List<TrainingSample> samples(CaseMask mask, Style style, IntFunction<FloatTensor> image) {
        Frame frame = mask.frame();
        return new LazyList<>(mask.depth(), z -> {
            LabelMap slice = mask.slice(z);
            return new TrainingSample(
                            style.isEmpty(mask.packed().get(z))
                                    ? FloatTensor.generate(i -> -1, run.channels(), slice.height(), slice.width())
                                    : inStyle(image.apply(z), slice, style),
                            run.classLayout().toLabels(slice))
                    .transformed(frame::cleared, frame::cleared);
        });
    }

    private LabelMap inClassesOf(Style style, LabelMap mask) {
        return style.hasBodies()
                ? mask
                : run.classLayout().toClasses(run.classLayout().toLabels(mask));
    }

    /** Returns the finished image [C, H, W] in [-1, 1] for the condition of a whole mask. */
    public FloatTensor image(Condition condition, LabelMap mask, Style style) {
        return inStyle(draft.isPresent() ? finished(condition, mask) : refined(condition), mask, style);
    }

    private FloatTensor finished(Condition condition, LabelMap mask) {
        FloatTensor refined = refined(condition);
        // A refiner that sees the mask is meant to add the classes that the draft lacks.
        if (!run.generator().textureOnly() || run.generator().seesMask()) {
            return refined;
        }
        FloatTensor enlarged = condition.draft().row(0);
        // Sharpening each colour differently leaves fringes at the outlines, which a U-Net would learn.
        FloatTensor textured = run.isRgb() ? enlarged.plus(1, Grey.of(refined.plus(-1, enlarged))) : refined;
        return new ClassMeans(mask).restored(textured, enlarged);
    }

    private FloatTensor refined(Condition condition) {
        return network.forward(new RunNetworks(run).generator().inputs(condition), condition.seed())
                .get(GeneratorArchitecture.IMAGE)
                .row(0);
    }

    private static FloatTensor inStyle(FloatTensor generated, LabelMap mask, Style style) {
        FloatTensor image = style.draft().inOwnColours(generated);
        return style.hasBodies() ? style.withBlackBackground(BodyMask.withCleanBackground(image, mask), mask) : image;
    }

    /** Closes the networks. Call it only on the result of {@link #open}. */
    @Override
    public void close() {
        network.close();
        draft.ifPresent(DraftNetworks::close);
    }

    /**
     * The slices of a case at full size.
     *
     * @param untied drafts that ignore their neighbours, for measurements; empty in a run without a draft
     * @param drafts enlarged only by interpolation; also empty in such a run
     * @param upscaled the refiner's input, which owes nothing to the discriminators; empty likewise
     * @param finished the refiner's output
     */
    public record Stages(
            List<TrainingSample> untied,
            List<TrainingSample> drafts,
            List<TrainingSample> upscaled,
            List<TrainingSample> finished) {}

    /** A case that is to be generated; see {@link #render}. */
    public record Order(CaseMask mask, Style style, Seed seed, Steering steering) {

        public Order(CaseMask mask, Style style, Seed seed) {
            this(mask, style, seed, Steering.NONE);
        }
    }
}
