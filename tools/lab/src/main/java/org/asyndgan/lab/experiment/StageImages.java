package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Progress;
import org.asyndgan.base.Seed;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.SliceDenoiser;
import org.asyndgan.discriminator.algorithm.denoiser.TrainedDenoiser;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.worker.SiteSecret;
import org.asyndgan.generator.algorithm.dataset.DatasetPlan;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.dataset.SyntheticDataset;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.CaseRenderer.Order;
import org.asyndgan.generator.algorithm.image.CaseRenderer.Stages;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.DraftGrid;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.unet.SegmentationData;

/**
 * Generates the images of a finished local run again, up to one of its stages.
 *
 * @param run the run's settings, of which the size of the data set may be changed
 * @param sites those whose masks and styles are generated
 */
record StageImages(RunFolder folder, LocalData data, GeneratorFile generator, RunSettings run, List<SiteId> sites) {

    /** Returns the cases of a stage, each as its slices at full size and without the body class. */
    List<List<TrainingSample>> of(Stage stage) {
        return switch (stage) {
            case REAL -> ofSites(data.sites(), site -> SegmentationData.windows(run, data.loadLabelled(site, run)));
            case SHRUNK -> ofSites(data.sites(), this::shrunk);
            case DENOISERS ->
                ofSites(
                        data.sites().stream()
                                .filter(site -> sites.contains(new SiteId(site.name())))
                                .toList(),
                        this::fromDenoiser);
            case DRAFT -> rendered(run.with("generator.realMasks", true), Stages::untied);
            case VOLUMES -> rendered(run.with("generator.realMasks", true), Stages::drafts);
            case NEW_MASKS -> rendered(run, Stages::drafts);
            case UPSCALER -> rendered(run, Stages::upscaled);
            case REFINER -> rendered(run, Stages::finished);
        };
    }

    /** Divides each site's samples into its volumes. They are in the order of its images, which they may repeat. */
    private List<List<TrainingSample>> ofSites(
            List<SiteFolder> chosen, Function<SiteFolder, List<TrainingSample>> samples) {
        List<List<TrainingSample>> cases = new ArrayList<>();
        for (SiteFolder site : chosen) {
            SiteDataset images = data.load(site, run);
            for (List<TrainingSample> pass : LazyList.partition(samples.apply(site), images.trainSize())) {
                images.imagesByVolume().forEach(own -> cases.add(pass.subList(own.get(0), own.get(0) + own.size())));
            }
        }
        return cases;
    }

    private List<TrainingSample> shrunk(SiteFolder site) {
        SharedMasks masks = planOf(site).masks();
        List<String> ids = masks.idsOfCases().stream().flatMap(List::stream).toList();
        return enlarged(masks, ids, id -> masks.draftSample(ids.get(id)).image());
    }

    private DenoiserPlan planOf(SiteFolder site) {
        byte[] secret = SiteSecret.read(folder.state(), new SiteId(site.name()));
        return LocalSite.denoiserPlan(
                folder.run(), LocalData.sharedMasks(folder, data.loadAsShared(folder, site, run), secret), secret);
    }

    /** Generates as many images for each real mask as the data set has, but at least one. */
    private List<TrainingSample> fromDenoiser(SiteFolder site) {
        DenoiserPlan plan = planOf(site);
        TrainedDenoiser trained = DenoiserTraining.stored(
                        plan, folder.stateOf("site-" + site.name()), System.err::println)
                .orElseThrow();
        long real = (long) data.summary().trainImages() * run.image().views();
        int passes = (int) Math.max(1, Math.round((double) run.samples(real) / real));
        SplittableRandom random = new Seed(run.seed()).at(site.name()).random();
        try (SliceDenoiser denoiser = plan.open(trained)) {
            List<String> ids = LazyList.concat(
                    Collections.nCopies(passes, denoiser.slices().ids()));
            List<FloatTensor> drafts = denoiser.generate(
                    denoiser.slices().real(ids),
                    generator.schedule(),
                    run.draft().guidanceRule(),
                    shape -> Diffusion.noise(random, shape));
            return enlarged(plan.masks(), ids, drafts::get);
        }
    }

    private List<TrainingSample> enlarged(SharedMasks masks, List<String> ids, IntFunction<FloatTensor> drafts) {
        return packed(new LazyList<>(ids.size(), i -> {
            LabelMap mask = masks.clearedSample(ids.get(i)).labels();
            DraftGrid grid = masks.draftGrid(new MaskUse(ids.get(i), 0));
            return new TrainingSample(
                    grid.enlarged(drafts.apply(i), Crop.whole(mask), /* isPaddingBlack= */ true),
                    run.classLayout().toLabels(mask));
        }));
    }

    private List<List<TrainingSample>> rendered(RunSettings planned, Function<Stages, List<TrainingSample>> stage) {
        List<List<TrainingSample>> cases = new ArrayList<>();
        List<DatasetPlan.Case> plan = data.datasetPlan(folder, planned, sites).cases();
        List<Order> orders = new LazyList<>(plan.size(), number -> {
            DatasetPlan.Case one = plan.get(number);
            return new Order(one.mask(), generator.style(one.style().slug()), SyntheticDataset.noise(run, number));
        });
        try (CaseRenderer renderer = CaseRenderer.open(run, generator.schedule(), generator.weights())) {
            renderer.renderAll(orders, stage, (order, slices) -> {
                Progress.report("cases", cases.size() + 1L, orders.size());
                return cases.add(slices);
            });
        }
        return cases;
    }

    private List<TrainingSample> packed(List<TrainingSample> samples) {
        List<byte[]> encoded = samples.stream().map(SampleFile::encode).toList();
        return new LazyList<>(encoded.size(), i -> SampleFile.decode(encoded.get(i), run));
    }

    /** Each stage differs from the one before it in one respect. */
    enum Stage {
        /** The real training images of all sites. */
        REAL,
        /** The same images, after they were shrunk to the draft's size. */
        SHRUNK,
        /** The sites' denoisers, on real masks. */
        DENOISERS,
        /** The draft network, on real masks. */
        DRAFT,
        /** The same, with neighbouring slices tied together. */
        VOLUMES,
        /** The same, on the masks of the data set. */
        NEW_MASKS,
        /** The finished images without the discriminators' training: the drafts after the upscaler. */
        UPSCALER,
        /** The finished images. */
        REFINER
    }
}
