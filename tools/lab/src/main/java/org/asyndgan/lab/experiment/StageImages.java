package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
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
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.dataset.SyntheticDataset;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.CaseRenderer.Stages;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.DraftGrid;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.Guidance;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.segmentation.algorithm.SampleFile;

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
            case DENOISERS -> fromDenoisers();
            case DRAFT -> rendered(run.with("generator.realMasks", true), Stages::drafts);
            case NEW_MASKS -> rendered(run, Stages::drafts);
            case UPSCALER -> rendered(run, Stages::upscaled);
            case REFINER -> rendered(run, Stages::finished);
        };
    }

    /** Returns the real training volumes, with the slice spacing of the synthetic ones. */
    List<List<TrainingSample>> realVolumes() {
        List<List<TrainingSample>> volumes = new ArrayList<>();
        for (SiteFolder site : data.sites()) {
            SiteDataset images = data.loadLabelled(site, run);
            for (List<Integer> own : images.imagesByVolume()) {
                int first = own.get(0);
                volumes.add(Resize.slices(
                        new LazyList<>(own.size(), z -> images.sample(own.get(z), first)),
                        images.sliceSpacing(first),
                        run.image().sliceSpacing()));
            }
        }
        return volumes;
    }

    /** One image for each real mask. */
    private List<List<TrainingSample>> fromDenoisers() {
        List<List<TrainingSample>> cases = new ArrayList<>();
        for (SiteFolder site : data.sites()) {
            var id = new SiteId(site.name());
            byte[] secret = SiteSecret.read(folder.state(), id);
            DenoiserPlan plan = LocalSite.denoiserPlan(
                    folder.run(), LocalData.sharedMasks(folder, data.loadAsShared(folder, site, run), secret), secret);
            Optional<TrainedDenoiser> trained =
                    DenoiserTraining.stored(plan, folder.stateOf("site-" + id), System.err::println);
            if (sites.contains(id) && trained.isPresent()) {
                try (SliceDenoiser denoiser = plan.open(trained.get())) {
                    cases.addAll(LazyList.partition(sampled(denoiser), 1));
                }
            }
        }
        return cases;
    }

    private List<TrainingSample> sampled(SliceDenoiser denoiser) {
        SharedMasks masks = denoiser.slices().masks();
        SplittableRandom random = new Seed(run.seed()).at(masks.site().slug()).random();
        List<FloatTensor> drafts = denoiser.generate(
                denoiser.slices().real(masks.ids()),
                generator.schedule(),
                Guidance.DEFAULT,
                shape -> Diffusion.noise(random, shape));
        List<SharedMask> shared = masks.all();
        return packed(new LazyList<>(drafts.size(), i -> {
            SharedMask mask = shared.get(i);
            DraftGrid grid = run.draftGrid(mask.fieldOfView(), Dihedral.IDENTITY);
            return new TrainingSample(
                    grid.enlarged(drafts.get(i), Crop.whole(mask.labels()), /* isPaddingBlack= */ true),
                    grid.frame().cleared(run.classLayout().toLabels(mask.labels())));
        }));
    }

    private List<List<TrainingSample>> rendered(RunSettings planned, Function<Stages, List<TrainingSample>> stage) {
        List<List<TrainingSample>> cases = new ArrayList<>();
        try (CaseRenderer renderer = CaseRenderer.open(run, generator.schedule(), generator.weights())) {
            Progress.forEach(
                    "cases",
                    data.datasetPlan(folder, planned, sites).cases(),
                    one -> cases.add(packed(stage.apply(renderer.stages(
                            one.mask(),
                            generator.style(one.style().slug()),
                            SyntheticDataset.noise(run, cases.size()))))));
        }
        return cases;
    }

    private List<TrainingSample> packed(List<TrainingSample> samples) {
        List<byte[]> encoded = samples.stream().map(SampleFile::encode).toList();
        return new LazyList<>(encoded.size(), i -> SampleFile.decode(encoded.get(i), run));
    }

    /** Each stage differs from the one before it in one respect. */
    enum Stage {
        /** The sites' denoisers, on real masks. */
        DENOISERS,
        /** The draft network, on real masks. */
        DRAFT,
        /** The draft network, on the masks of the data set. */
        NEW_MASKS,
        /** The finished images without the discriminators' training: the drafts after the upscaler. */
        UPSCALER,
        /** The finished images. */
        REFINER
    }
}
