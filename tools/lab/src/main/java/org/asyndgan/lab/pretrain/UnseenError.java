package org.asyndgan.lab.pretrain;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.plan.Preset;
import org.asyndgan.cli.plan.RunPlanner;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.DraftSlice;
import org.asyndgan.discriminator.algorithm.denoiser.PatientSplit;
import org.asyndgan.discriminator.algorithm.denoiser.SliceDenoiser;
import org.asyndgan.discriminator.algorithm.denoiser.TrainedDenoiser;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.PretrainedWeights;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/**
 * Judges pre-trained weights by a short fine-tuning at a site. Each half of the denoiser is tested on the patients of the
 * other half, with the training's loss, but without its class weights. No test patient is used.
 */
final class UnseenError {

    private static final int STEPS = 100;
    private static final int SLICES_PER_HALF = 96;
    private static final int BATCH_SIZE = 8;

    private UnseenError() {}

    /** Returns a sentence with the errors before and after the fine-tuning. */
    static String describe(DatasetFolder folder, PretrainedWeights weights) {
        SiteFolder site = folder.trainingSites().get(0);
        RunSettings run = new RunPlanner(Preset.DEFAULT, Map.of("draft.siteSteps", STEPS, "draft.unchecked", true))
                .plan(DatasetSummary.of(folder).profile());
        byte[] secret = SimulatedSecret.of(run.seed(), new SiteId(site.name()));
        SharedMasks masks = SharedMasks.of(run, SiteDataset.load(site, run.classTable(), run.dataset()), secret);
        DenoiserPlan plan = LocalSite.denoiserPlan(run, masks, secret).with(weights);
        DenoiserTraining training = DenoiserTraining.completed(plan);
        if (training.result().isEmpty()) {
            return site.name() + ": " + training.description();
        }
        TrainedDenoiser trained = training.result().get();
        PatientSplit split = plan.split();
        double before = 0;
        double after = 0;
        try (SliceDenoiser denoiser = plan.open(trained)) {
            for (int half = 0; half < PatientSplit.HALVES; half++) {
                List<DraftSlice> unseen =
                        denoiser.slices().real(EvenlySpaced.of(split.masksOf(1 - half), SLICES_PER_HALF));
                before += error(denoiser.untrained(), unseen) / PatientSplit.HALVES;
                after += error(denoiser.half(half), unseen) / PatientSplit.HALVES;
            }
        }
        return String.format(
                Locale.ROOT,
                "%s: the error on unseen patients is %.4f at the start, and %.4f after %d steps.",
                site.name(),
                before,
                after,
                trained.keptStep());
    }

    private static double error(SliceDenoiser denoiser, List<DraftSlice> slices) {
        var random = new SplittableRandom(1);
        double sum = 0;
        for (List<DraftSlice> batch : LazyList.partition(slices, BATCH_SIZE)) {
            FloatTensor clean = DraftSlice.images(batch);
            float[] sigmas = Diffusion.trainingLevels(random, batch.size());
            FloatTensor noisy = Diffusion.addNoise(clean, sigmas, Diffusion.noise(random, clean.shape()));
            FloatTensor denoised = denoiser.denoise(
                    new LazyList<>(batch.size(), row -> batch.get(row).withImage(noisy.row(row))), sigmas);
            FloatTensor errors = denoiser.whereKnown(denoised.plus(-1, clean), batch, 0);
            for (int row = 0; row < batch.size(); row++) {
                FloatTensor error = errors.row(row);
                sum += DenoisingNetwork.levelWeight(sigmas[row]) * error.dot(error) / error.size();
            }
        }
        return sum / slices.size();
    }
}
