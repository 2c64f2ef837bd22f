package org.asyndgan.discriminator.algorithm.denoiser;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack.Reconstruction;
import org.asyndgan.nn.diffusion.BodyMeans;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;

/**
 * A site's local training of its denoiser, from the first step to the {@link DenoiserVerdict}. Nothing leaves the site.
 *
 * <p>It advances in small steps, so that the caller can stop between them. After a restart it resumes from its latest
 * snapshot and ends with the same weights. The result is saved before it can be used, and is never trained again. See
 * {@code GuardedTrainer} for the rules. Not thread-safe.
 */
public final class DenoiserTraining implements AutoCloseable {

    /** The subfolder of a site's run state that holds the snapshots. */
    public static final String FOLDER = "denoiser";

    /** Begins the last part of a {@link #description}, if the guard or the grouping of pictures has restricted the training. */
    static final String CUT_SHORT = "The denoiser's training was cut short";

    private static final String MEANS = "means";
    private static final String RECONSTRUCTIONS = "reconstructions";

    private final DenoiserPlan plan;
    private final SnapshotSchedule snapshots;
    private final long maxSteps;

    /** Present until there is a verdict. */
    private Optional<GuardedTrainer> trainer = Optional.empty();

    private Optional<DenoiserVerdict> verdict;
    private Optional<TrainedDenoiser> result = Optional.empty();
    private Optional<StyleVerdict> style = Optional.empty();
    private Optional<CopyFinder> copies = Optional.empty();
    private double loss = Double.NaN;
    private boolean hasMemorised;

    private DenoiserTraining(DenoiserPlan plan, SnapshotSchedule snapshots) {
        this.plan = plan;
        this.snapshots = snapshots;
        this.maxSteps = plan.steps();
        this.verdict = plan.obstacle();
    }

    /**
     * Starts or resumes a training. If the plan has an obstacle or the result is stored, it is done at once.
     *
     * @param mayTrain false if the site has already answered in this run, so that only a stored result may be used
     */
    public static DenoiserTraining open(DenoiserPlan plan, SnapshotSchedule snapshots, boolean mayTrain) {
        var training = new DenoiserTraining(plan, snapshots);
        if (!training.isDone()) {
            training.recover(mayTrain);
        }
        return training;
    }

    private void recover(boolean mayTrain) {
        Optional<Snapshot<State>> latest = snapshots.latest(State.class);
        if (latest.isPresent() && latest.get().state().result() != null) {
            style = Optional.ofNullable(latest.get().state().result().styleVerdictOrNull());
            finish(restoreResult(latest.get()), latest.get().state().result().hasMemorised());
            if (mayTrain) {
                // The site may have been killed between saving its result and deleting the other snapshots.
                snapshots.keepOnlyLatest();
            }
        } else if (mayTrain) {
            trainer = Optional.of(new GuardedTrainer(plan, copyFinder()));
            latest.ifPresent(saved ->
                    trainer.orElseThrow().restore(new Snapshot<>(saved.state().training(), saved.tensors())));
        } else {
            verdict = Optional.of(DenoiserVerdict.NOT_RESTORED);
        }
    }

    /** Trains a denoiser to the end, without saving anything. The result is closed, and holds the verdict. */
    public static DenoiserTraining completed(DenoiserPlan plan) {
        try (DenoiserTraining training = open(plan, SnapshotSchedule.none(), /* mayTrain= */ true)) {
            while (!training.isDone()) {
                training.advance();
            }
            return training;
        }
    }

    /** Reads the denoiser from a site's run state, for measurements; empty unless it has passed. */
    public static Optional<TrainedDenoiser> stored(DenoiserPlan plan, Path state, Consumer<String> warnings) {
        Path folder = state.resolve(FOLDER);
        return SnapshotFolder.latestIn(folder, warnings).flatMap(latest -> {
            var store = new SnapshotFolder(folder, latest.identity(), warnings);
            var snapshots = new SnapshotSchedule(store, () -> 0, new SnapshotSchedule.Observer() {});
            try (DenoiserTraining training = open(plan, snapshots, /* mayTrain= */ false)) {
                return training.passed();
            }
        });
    }

    public boolean isDone() {
        return verdict.isPresent();
    }

    /** Takes one optimiser step or attacks one checkpoint, which can cost as much as a hundred steps or more. */
    public void advance() {
        GuardedTrainer open = trainer.orElseThrow();
        if (open.steps() == 0 && open.areHalvesAlike()) {
            verdict = Optional.of(DenoiserVerdict.SIMILAR_HALVES);
        } else if (open.isProbeDue()) {
            open.probe();
        } else if (!open.isStopped()) {
            loss = open.train();
        } else if (open.hasCheckpoint()) {
            open.check().ifPresent(this::saveAndFinish);
        } else {
            verdict = Optional.of(DenoiserVerdict.DIVERGED);
        }
        if (isDone()) {
            close();
        } else if (snapshots.isDue()) {
            snapshot();
        }
    }

    private void saveAndFinish(TrainedDenoiser trained) {
        if (trained.check().passes() && !plan.run().draft().unchecked()) {
            style = trainer.map(open -> open.checkStyle().verdict(trained.keptStep()));
        }
        List<Reconstruction> closest = trained.closest();
        var saved = new Result(
                trained.steps(),
                trained.keptStep(),
                trainer.orElseThrow().hasMemorised(),
                trained.means().hasBodies(),
                trained.means().isOutsideConstant(),
                trained.rare(),
                trained.check(),
                style.orElse(null),
                closest.stream().map(Reconstruction::mask).toList());
        FloatTensor images =
                FloatTensor.stack(closest.stream().map(Reconstruction::image).toList());
        Snapshot<State> snapshot = Snapshot.of(new State(null, saved))
                .with(Snapshot.WEIGHTS, trained.weights()::toArray)
                .with(MEANS, trained.means().values()::toArray)
                .with(RECONSTRUCTIONS, images::toArray);
        finish(trained, saved.hasMemorised());
        if (snapshots.replace(maxSteps() + 1, snapshot)) {
            // The others are large, and hold weights that may have memorised patients.
            snapshots.keepOnlyLatest();
        } else if (passed().isPresent()) {
            verdict = Optional.of(DenoiserVerdict.NOT_SAVED);
        }
    }

    private TrainedDenoiser restoreResult(Snapshot<State> snapshot) {
        Result saved = snapshot.state().result();
        int channels = plan.run().channels();
        int side = plan.run().geometry().draftSize();
        FloatTensor images = FloatTensor.adopt(
                snapshot.tensor(RECONSTRUCTIONS), saved.closest().size(), channels, side, side);
        List<Reconstruction> closest = new ArrayList<>();
        for (String mask : saved.closest()) {
            closest.add(new Reconstruction(
                    mask, saved.rare().hiddenInMask(plan.masks().draftSample(mask)), images.row(closest.size())));
        }
        FloatTensor means = FloatTensor.adopt(snapshot.tensor(MEANS), BodyMeans.REGIONS, channels);
        return new TrainedDenoiser(
                saved.steps(),
                saved.keptStep(),
                TrainedDenoiser.inHalves(snapshot.tensor(Snapshot.WEIGHTS)),
                new BodyMeans(means, saved.hasBodies(), saved.isOutsideConstant()),
                saved.rare(),
                saved.check(),
                closest);
    }

    private void finish(TrainedDenoiser trained, boolean hasMemorised) {
        this.hasMemorised = hasMemorised;
        result = Optional.of(trained);
        if (!trained.check().passes()) {
            verdict = Optional.of(DenoiserVerdict.FAILED);
        } else if (style.stream().allMatch(StyleVerdict::passes)) {
            verdict = Optional.of(DenoiserVerdict.PASSED);
        } else {
            verdict = Optional.of(hasMemorised ? DenoiserVerdict.MEMORISED_EARLY : DenoiserVerdict.POOR_STYLE);
        }
    }

    /** Saves the state of an unfinished training now. */
    public void snapshot() {
        trainer.ifPresent(open -> {
            Snapshot<GuardedTrainer.State> state = open.snapshot();
            snapshots.replace(open.steps(), new Snapshot<>(new State(state.state(), null), state.tensors()));
        });
    }

    /** Returns the site's real images at the draft's size, which the guard and the copy check share. The first call indexes them. */
    public CopyFinder copyFinder() {
        copies = copies.or(() -> Optional.of(CopyFinder.forDrafts(plan.run(), plan.masks())));
        return copies.orElseThrow();
    }

    DenoiserPlan plan() {
        return plan;
    }

    /** The number of optimiser steps so far. */
    public long steps() {
        return trainer.map(GuardedTrainer::steps)
                .or(() -> result.map(TrainedDenoiser::steps))
                .orElse(0L);
    }

    public long maxSteps() {
        return maxSteps;
    }

    /** Whether the last optimiser step has been taken, and the check is under way. */
    public boolean isChecking() {
        return trainer.filter(GuardedTrainer::isStopped).isPresent();
    }

    /** The training loss of the latest step; NaN before the first step of this instance. */
    public double loss() {
        return loss;
    }

    /** Returns the verdict of a training that {@link #isDone}. */
    public DenoiserVerdict verdict() {
        return verdict.orElseThrow();
    }

    /** Describes the verdict and its reasons for the site's own staff. The text must not leave the site. */
    public String description() {
        return verdict().description()
                + result.map(trained -> " It was trained for " + trained.steps() + " of at most " + maxSteps()
                                + " steps, and has the weights of step " + trained.keptStep() + ". "
                                + trained.check().description()
                                + style.map(own -> " " + own.description()).orElse("") + describe(trained.rare()))
                        .orElse("")
                + describeGuard()
                + describeGrouping();
    }

    /** Says why the site uses no denoiser, or one whose training was cut short. */
    public Optional<String> warning() {
        String warning = verdict() == DenoiserVerdict.PASSED ? describeGuard() + describeGrouping() : description();
        return Optional.of(warning.strip()).filter(text -> !text.isEmpty());
    }

    /** The other verdicts name their own remedy. */
    private String describeGuard() {
        return passed().filter(trained -> trained.keptStep() < maxSteps())
                .map(
                        trained ->
                                " " + CUT_SHORT + " by the guard, at step " + trained.keptStep() + " of " + maxSteps()
                                        + (hasMemorised
                                                ? ", because later weights failed the memorisation check. The images in the site's style may be"
                                                        + " coarser. More steps will not help, but more patients will."
                                                : ", because the training diverged. The images in the site's style may be coarser, so try a new run."))
                .orElse("");
    }

    private String describeGrouping() {
        if (!plan.groupsPictures() || plan.isWithheld()) {
            return "";
        }
        int pictures = plan.masks().images();
        List<String> effects = new ArrayList<>();
        long ungrouped = plan.guard().steps(plan.run(), pictures);
        if (maxSteps() < ungrouped) {
            effects.add("allows " + maxSteps() + " steps instead of " + ungrouped);
        }
        if (pictures >= MemorisationCheck.MIN_PATIENTS_OF_USUAL_LIMIT) {
            result.map(trained -> trained.check().smallerHalf())
                    .filter(patients -> !PatientMinimum.isMetBy(patients))
                    .ifPresent(patients -> effects.add("applies its tighter limit, since one half has only " + patients
                            + " of the " + PatientMinimum.COUNT + " patients that the usual one needs"));
        }
        return effects.isEmpty()
                ? ""
                : " " + CUT_SHORT + " because not all of the " + pictures + " training pictures have a patient id."
                        + " Similar ones count as one patient, so the guard " + String.join(", and ", effects)
                        + ". If they show different people, give each person one id in the patient column of"
                        + " manifest.csv, and start a new run. Otherwise add patients.";
    }

    private String describe(RareClasses rare) {
        List<Integer> values = rare.labelValues(plan.run());
        return values.isEmpty()
                ? ""
                : " It has not learnt the label values " + values + ", which fewer than "
                        + plan.guard().minPatients()
                        + " patients have at the draft's size, or almost none in one half.";
    }

    /** Rejects a result unless its {@link TrainedDenoiser#fingerprint} is one that the site may answer from. */
    public void requireFingerprint(LongPredicate isAllowed) {
        if (passed().filter(trained -> !isAllowed.test(trained.fingerprint())).isPresent()) {
            verdict = Optional.of(DenoiserVerdict.NOT_RESTORED);
        }
    }

    /** The denoiser that was checked, whatever the verdict. */
    public Optional<TrainedDenoiser> result() {
        return result;
    }

    /** The denoiser, if the site may answer from it. */
    public Optional<TrainedDenoiser> passed() {
        return result.filter(trained -> verdict() == DenoiserVerdict.PASSED);
    }

    /** Releases the networks. The verdict and the result remain available. */
    @Override
    public void close() {
        trainer.ifPresent(GuardedTrainer::close);
        trainer = Optional.empty();
    }

    /** The content of a snapshot apart from its tensors. Exactly one component is not null. */
    record State(GuardedTrainer.State training, Result result) {}

    /** A {@link TrainedDenoiser} apart from its tensors. */
    record Result(
            long steps,
            long keptStep,
            boolean hasMemorised,
            boolean hasBodies,
            boolean isOutsideConstant,
            RareClasses rare,
            MemorisationCheck check,
            StyleVerdict styleVerdictOrNull,
            List<String> closest) {}
}
