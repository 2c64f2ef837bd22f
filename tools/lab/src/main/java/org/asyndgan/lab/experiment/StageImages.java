package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Progress;
import org.asyndgan.base.Seed;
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
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.DraftGrid;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.lab.experiment.StageCases.Case;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.unet.SegmentationData;

/**
 * Generates the images of a finished local run again, up to one of its stages.
 *
 * @param run the run's settings, of which the size of the data set may be changed
 * @param sites those whose masks and styles are generated
 */
record StageImages(
        RunFolder folder,
        LocalData data,
        GeneratorFile generator,
        RunSettings run,
        List<SiteId> sites,
        SteeringSettings steering) {

    StageCases of(Stage stage) {
        return new StageCases(
                switch (stage) {
                    case REAL ->
                        data.sites().stream()
                                .flatMap(site -> real(site).stream())
                                .toList();
                    case SHRUNK ->
                        data.sites().stream()
                                .flatMap(site -> shrunk(site).stream())
                                .toList();
                    case DENOISERS ->
                        data.sites().stream()
                                .filter(site -> sites.contains(new SiteId(site.name())))
                                .flatMap(site -> fromDenoiser(site).stream())
                                .toList();
                    case DRAFT -> rendered(run.with("generator.realMasks", true), Stages::untied);
                    case VOLUMES -> rendered(run.with("generator.realMasks", true), Stages::drafts);
                    case NEW_MASKS -> rendered(run, Stages::drafts);
                    case UPSCALER -> rendered(run, Stages::upscaled);
                    case REFINER -> rendered(run, Stages::finished);
                    case STEERED -> steered();
                });
    }

    private List<Case> real(SiteFolder site) {
        SiteDataset images = data.loadLabelled(site, run);
        List<TrainingSample> samples = SegmentationData.windows(run, images);
        return volumesOf(images).stream()
                .map(own -> new Case(
                        new LazyList<>(own.size(), z -> samples.get(own.get(z))),
                        images.fieldOfView(own.getFirst() / run.image().views())))
                .toList();
    }

    /** The samples of each picture or volume, numbered by image and then by view. */
    private List<List<Integer>> volumesOf(SiteDataset images) {
        int views = run.image().views();
        return images.imagesByVolume().stream()
                .flatMap(own -> IntStream.range(0, views)
                        .mapToObj(view ->
                                own.stream().map(image -> image * views + view).toList()))
                .toList();
    }

    private List<Case> shrunk(SiteFolder site) {
        SharedMasks masks = planOf(site).masks();
        return fromDrafts(
                site,
                masks,
                volumesOf(data.load(site, run)),
                ids -> ids.stream().map(id -> masks.draftSample(id).image()).toList());
    }

    private DenoiserPlan planOf(SiteFolder site) {
        byte[] secret = SiteSecret.read(folder.state(), new SiteId(site.name()));
        return LocalSite.denoiserPlan(
                folder.run(), LocalData.sharedMasks(folder, data.loadAsShared(folder, site, run), secret), secret);
    }

    /** Generates about as many images as the data set has, for evenly spaced or repeated real masks. */
    private List<Case> fromDenoiser(SiteFolder site) {
        DenoiserPlan plan = planOf(site);
        TrainedDenoiser trained = DenoiserTraining.stored(
                        plan, folder.stateOf("site-" + site.name()), System.err::println)
                .orElseThrow();
        long real = (long) data.summary().trainImages() * run.image().views();
        double passes = (double) run.samples(real) / real;
        List<List<Integer>> volumes = volumesOf(data.load(site, run));
        List<List<Integer>> chosen =
                EvenlySpaced.of(LazyList.concat(Collections.nCopies((int) Math.ceil(passes), volumes)), (int)
                        Math.ceil(passes * volumes.size()));
        SplittableRandom random = new Seed(run.seed()).at(site.name()).random();
        try (SliceDenoiser denoiser = plan.open(trained)) {
            return fromDrafts(
                    site,
                    plan.masks(),
                    chosen,
                    ids -> denoiser.generate(
                            denoiser.slices().real(ids),
                            generator.schedule(),
                            new RunNetworks(run).guidance(),
                            shape -> Diffusion.noise(random, shape)));
        }
    }

    /** @param drafting returns the drafts for some mask ids */
    private List<Case> fromDrafts(
            SiteFolder site,
            SharedMasks masks,
            List<List<Integer>> volumes,
            Function<List<String>, List<FloatTensor>> drafting) {
        List<String> all = LazyList.concat(masks.idsOfCases());
        List<String> ids = volumes.stream().flatMap(List::stream).map(all::get).toList();
        List<TrainingSample> samples = enlarged(masks, ids, drafting.apply(ids)::get);
        List<Case> cases = new ArrayList<>();
        int first = 0;
        for (List<Integer> own : volumes) {
            FieldOfView view = data.load(site, run)
                    .fieldOfView(own.getFirst() / run.image().views());
            cases.add(new Case(samples.subList(first, first + own.size()), view));
            first += own.size();
        }
        return cases;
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

    /** Makes the masks of a synthetic data set from those that the sites share, which can take minutes. */
    private DatasetPlan datasetPlan(RunSettings planned) {
        Map<SiteId, List<SharedMask>> shared = new TreeMap<>();
        for (SiteFolder site : data.sites()) {
            var id = new SiteId(site.name());
            if (sites.contains(id)) {
                SiteDataset images = data.loadAsShared(folder, site, planned);
                shared.put(
                        id,
                        LocalData.sharedMasks(folder, images, SiteSecret.read(folder.state(), id))
                                .all());
            }
        }
        return DatasetPlan.of(planned, shared);
    }

    private List<Case> rendered(RunSettings planned, Function<Stages, List<TrainingSample>> stage) {
        try (CaseRenderer renderer = CaseRenderer.open(run, generator.schedule(), generator.weights())) {
            return rendered(renderer, orders(planned), stage);
        }
    }

    private List<Case> steered() {
        List<Order> plain = orders(run);
        Map<SiteId, SiteFolder> folders =
                data.sites().stream().collect(Collectors.toMap(site -> new SiteId(site.name()), site -> site));
        try (CaseRenderer renderer = CaseRenderer.open(run, generator.schedule(), generator.weights());
                var orders = new SteeredOrders(
                        folder, site -> planOf(folders.get(site)).masks(), renderer, plain)) {
            return rendered(renderer, orders.steered(plain, steering), Stages::finished);
        }
    }

    private List<Order> orders(RunSettings planned) {
        List<DatasetPlan.Case> plan = datasetPlan(planned).cases();
        return new LazyList<>(plan.size(), number -> {
            DatasetPlan.Case one = plan.get(number);
            return new Order(one.mask(), generator.style(one.style().slug()), SyntheticDataset.noise(run, number));
        });
    }

    private static List<Case> rendered(
            CaseRenderer renderer, List<Order> orders, Function<Stages, List<TrainingSample>> stage) {
        List<Case> cases = new ArrayList<>();
        renderer.renderAll(orders, stage, (order, slices) -> {
            Progress.report("cases", cases.size() + 1L, orders.size());
            return cases.add(new Case(slices, order.mask().fieldOfView()));
        });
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
        REFINER,
        /** The finished images of drafts that the gradients of U-Nets have steered, which no run does. */
        STEERED
    }
}
