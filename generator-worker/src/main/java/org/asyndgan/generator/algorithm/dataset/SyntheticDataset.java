package org.asyndgan.generator.algorithm.dataset;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.image.CaseRenderer.Order;
import org.asyndgan.generator.algorithm.image.CaseRenderer.Stages;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.PackedLabels;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.Withdrawal;

/** Generates the synthetic data set from the masks and styles of the learnt sites. It depends only on the generator's state. */
public final class SyntheticDataset {

    private static final int SAMPLES_PER_WRITE = 8;
    private static final int MAX_EXAMPLES = 5000;
    private static final int MAX_EXAMPLE_BYTES = 32 << 20;

    private final CentralGenerator generator;
    private final RunSettings run;
    private final DatasetPlanner planner;
    private final DatasetPlan plan;
    private final SampleOrigin origin;

    /** Asks the planner for the cases of the learnt sites; see {@link DatasetPlanner#plan}. */
    public SyntheticDataset(CentralGenerator generator, DatasetPlanner planner) {
        this.generator = generator;
        this.run = generator.run();
        this.planner = planner;
        this.plan = planner.plan(generator.state().learnt(run.weighting()));
        this.origin = origin();
    }

    /**
     * Generates the samples in order, a few at a time.
     *
     * @param from the index of a sample; the groups before its own are skipped, and their cases are not generated
     * @return false if the consumer has ended it early, by returning false
     */
    public boolean samples(int from, Predicate<List<SyntheticSample>> consumer) {
        int[] depths = plan.masks().stream().mapToInt(CaseMask::depth).toArray();
        Writer writer =
                new Writer(from - from % SAMPLES_PER_WRITE, IntStream.of(depths).sum(), consumer);
        int firstCase = 0;
        while (writer.index + depths[firstCase] <= writer.first) {
            writer.index += depths[firstCase++];
        }
        List<Order> orders = new LazyList<>(depths.length, number -> {
            DatasetPlan.Case one = plan.cases().get(number);
            return new Order(one.mask(), generator.style(one.style()), noise(run, number));
        });
        return generator
                .renderer()
                .renderAll(orders.subList(firstCase, depths.length), Stages::finished, (order, slices) -> {
                    writer.slice = 0;
                    writer.view = order.mask().fieldOfView();
                    writer.style = order.style().site();
                    return slices.stream().allMatch(writer::add);
                });
    }

    /** The seed of the images of a case, by its position in the plan. */
    public static Seed noise(RunSettings run, int number) {
        return new Seed(run.seed()).at("release").at("noise").at(number);
    }

    /** Says what follows from a withheld slice order, from partial labels, or from sites that are left out. */
    public List<String> warnings() {
        Set<SiteId> learnt = generator.state().learnt(run.weighting()).keySet();
        Stream<String> lost = IntStream.range(run.classLayout().firstLabelled(), run.classes())
                .filter(k -> isShown(k, generator.members().keySet()) && !isShown(k, learnt))
                .mapToObj(k -> "Warning: the data set lacks class " + run.className(k)
                        + ", because the only sites that have it are left out.");
        return Stream.concat(plan.warnings().stream(), lost).toList();
    }

    private boolean isShown(int k, Set<SiteId> sites) {
        return sites.stream()
                .anyMatch(site -> generator.masks().patients(site, k).shown() > 0);
    }

    /** Returns the generator that made this data set, with new masks even if the data set has real ones. */
    public GeneratorFile file() {
        DatasetPlan source = planner.examples(generator.state().learnt(run.weighting()));
        List<GeneratorFile.Example> examples = new ArrayList<>();
        long bytes = 0;
        for (int index :
                new Seed(run.seed()).at("examples").permutation(source.cases().size())) {
            if (bytes < MAX_EXAMPLE_BYTES && examples.size() < MAX_EXAMPLES) {
                DatasetPlan.Case one = source.cases().get(index);
                var example = new GeneratorFile.Example(
                        one.style(),
                        one.mask().packed().stream().map(PackedLabels::toArray).toList(),
                        one.mask().fieldOfView());
                examples.add(example);
                bytes += example.slices().stream()
                        .mapToLong(slice -> slice.length + 4)
                        .sum();
            }
        }
        return new GeneratorFile(
                plan.hasVolumes() ? run : run.with("image.sliceSpacing", 0.0),
                generator.averagedWeights(),
                generator.renderer().schedule(),
                generator.version(),
                origin,
                generator.state().learnt(run.weighting()).keySet().stream()
                        .map(generator::style)
                        .toList(),
                examples,
                source.comparison().rows().stream()
                        .filter(MaskComparison.Row::isOrgan)
                        .map(MaskComparison.Row::classIndex)
                        .toList(),
                source.limits());
    }

    private SampleOrigin origin() {
        return new SampleOrigin(
                run.seed(),
                generator.siteShares().values().stream()
                        .sorted(Comparator.comparingDouble(SiteShare::planned)
                                .thenComparingDouble(SiteShare::actual)
                                .reversed())
                        .toList(),
                count(CopyCheckStatus.NO_ALARM),
                count(CopyCheckStatus.ALARM),
                withdrawals(),
                generator.state().revision(),
                plan.comparison(),
                generator.state().denoisers(run.weighting()),
                unlearntClasses());
    }

    private List<Integer> unlearntClasses() {
        Set<SiteId> inUse = generator.members().keySet().stream()
                .filter(generator.state()::isInUse)
                .collect(Collectors.toSet());
        return IntStream.range(run.classLayout().firstLabelled(), run.classes())
                .filter(k -> isShown(k, inUse) && generator.isMissingFromDraft(k))
                .boxed()
                .toList();
    }

    private List<Withdrawal> withdrawals() {
        return generator.members().values().stream()
                .filter(member -> member.status().lacksConsent())
                .map(member -> new Withdrawal(member.until(), member.status() == FoldRecord.Status.QUARANTINED))
                .sorted(Comparator.comparingLong(Withdrawal::step))
                .toList();
    }

    private int count(CopyCheckStatus status) {
        return (int) generator.members().values().stream()
                .filter(member -> member.copyCheck() == status)
                .count();
    }

    /** Numbers the samples, and passes them on in small groups, from the one with the index {@code first}. */
    private final class Writer {

        private final int first;
        private final int count;
        private final Predicate<List<SyntheticSample>> consumer;
        private final List<SyntheticSample> pending = new ArrayList<>();
        private int index;
        private int slice;
        private FieldOfView view;
        private SiteId style;

        Writer(int first, int count, Predicate<List<SyntheticSample>> consumer) {
            this.first = first;
            this.count = count;
            this.consumer = consumer;
        }

        boolean add(TrainingSample sample) {
            if (index >= first) {
                pending.add(SyntheticSample.of(generator.version(), index, count, slice, sample, view, origin)
                        .withStyle(style));
            }
            index++;
            slice++;
            if (pending.size() < SAMPLES_PER_WRITE && index < count) {
                return true;
            }
            List<SyntheticSample> group = List.copyOf(pending);
            pending.clear();
            return consumer.test(group);
        }
    }
}
