package org.asyndgan.discriminator.worker;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.page.SiteView;
import org.asyndgan.discriminator.stage.Obstacle;
import org.asyndgan.discriminator.worker.PolicyProperties.Approval;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.layout.FileList;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.CaseCache;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.RunContext;
import org.asyndgan.runtime.setting.SettingsLine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks runs against the site's policy, files and memory, and holds the images that it has read for them. Not thread-safe. */
final class RunReviewer implements ReviewedRuns.Reviewer {

    private static final Logger LOG = LoggerFactory.getLogger(RunReviewer.class);

    /** Errors that a stray, half-copied or unreadable file can cause in any run. */
    private static final Set<ErrorCode> FOLDER_FAULTS = EnumSet.of(
            ErrorCode.NO_IMAGES,
            ErrorCode.UNPAIRED_FILE,
            ErrorCode.SIZE_MISMATCH,
            ErrorCode.IMAGE_UNREADABLE,
            ErrorCode.TOO_FEW_CASES,
            ErrorCode.MANIFEST_INVALID,
            ErrorCode.DUPLICATE_CASE,
            ErrorCode.DATA_WARNINGS,
            ErrorCode.DATASET_JSON_INVALID,
            ErrorCode.CACHE_UNUSABLE,
            ErrorCode.STATE_FOLDER_UNUSABLE);

    private final SiteProperties properties;
    private final SiteDecisions decisions;
    private final SiteView view;
    private final byte[] secret;
    private final SitePolicy policy;
    private final CaseCache cache;
    private final ApprovedFiles files;
    private final FileNameFilter filter;
    /** The result of the latest review. */
    private Optional<PreparedRun> lastReviewed = Optional.empty();

    /** The run that was opened last; reviews of other runs do not replace it. */
    private Optional<PreparedRun> lastJoined = Optional.empty();

    /** Heap used by the images of the open run; 0 between runs. */
    private long heldBytes;

    RunReviewer(
            SiteProperties properties,
            SitePolicy policy,
            SiteDecisions decisions,
            SiteView view,
            CaseCache cache,
            byte[] secret) {
        this.properties = properties;
        this.decisions = decisions;
        this.view = view;
        this.secret = secret;
        this.policy = policy;
        this.cache = cache;
        AuditLog log = decisions.log();
        this.files = new ApprovedFiles(
                ApprovedFiles.folder(log),
                Path.of(properties.data()),
                StoredSplit.in(log.file().getParent(), log.site()),
                cache::checksum,
                log);
        this.filter = new FileNameFilter(Path.of(properties.data()));
    }

    /** Checks the policy first, so that no file is read for a run that violates it. */
    @Override
    public Review review(RunSettings run) {
        try {
            run.requireResumable();
            policy.check(run, !properties.withholdBody() && sharedData(run).isEmpty());
            requireNetworksFit(run);
            Review review = reviewFiles(run);
            return review.refusal().isEmpty() ? otherConventions(run).orElse(review) : review;
        } catch (RuntimeException e) {
            CodedException detailed = CodedException.in(e)
                    .orElseGet(() -> new DatasetException(ErrorCode.RUN_UNSUITABLE, e.getMessage() + ".", e));
            view.refusedRun(run.name(), detailed.getMessage());
            CodedException error = filter.redactCoded(detailed);
            Obstacle obstacle = switch (error.code()) {
                case OUTSIDE_POLICY, TOO_FEW_PATIENTS -> new Obstacle(Obstacle.Kind.UNSUITABLE, error.getMessage());
                default -> cannotLoad(run, error.code());
            };
            return new Review.Refusal(obstacle, error.getMessage());
        }
    }

    /** Comes after all other checks, and looks to the centre like a run on which nobody has decided yet. */
    private Optional<Review> otherConventions(RunSettings run) {
        List<Warning> differences = lastReviewed.orElseThrow().images().differences();
        try {
            Warning.requireAccepted(differences, properties.accepted());
            return Optional.empty();
        } catch (DatasetException e) {
            view.refusedRun(run.name(), e.getMessage());
            // The message of a review enters the logs and /health.
            var counted = new CodedException(
                    e.code(),
                    "The site differs from the run in " + differences.size()
                            + " of its conventions. For the details and"
                            + " their remedies, see the site's page, or run `asyndgan site --dry-run` with the run file.");
            return Optional.of(new Review.Refusal(Obstacle.CONVENTIONS, counted.getMessage()));
        }
    }

    private static void requireNetworksFit(RunSettings run) {
        try {
            new RunNetworks(run).requireFit();
        } catch (IllegalArgumentException e) {
            throw new CodedException(ErrorCode.RUN_UNSUITABLE, e.getMessage() + ".", e);
        }
    }

    /** An approved run is reviewed with its approved files. Until the site joins, a change needs only a new approval. */
    private Review reviewFiles(RunSettings run) {
        Optional<FileList> approved = files.approvedFor(run);
        List<String> changes = approved.map(FileList::changes).orElse(List.of());
        files.recordChanges(run, changes);
        if (approved.isPresent() && changes.isEmpty()) {
            return offer(run, approved.get());
        }
        if (approved.isEmpty()) {
            return offer(run, files.current());
        }
        Optional<Review.Offer> again =
                sharedData(run).isEmpty() ? Optional.of(offer(run, files.current())) : offerAgain(run, approved.get());
        view.refusedRun(run.name(), "Changes since the approval: " + Listing.some(changes));
        String changed =
                "Approved files are missing or have changed; they are listed in " + files.changesFile(run) + ".";
        if (again.isPresent()) {
            Review.Offer offer = again.get();
            String advice = changed + " Restore them, or approve the run again with the files as they are now.\n";
            return new Review.Offer(advice + offer.message(), offer.terms(), offer.examples());
        }
        return new Review.Refusal(
                Obstacle.FILES_CHANGED,
                changed + " Restore them, and the site continues within a minute. The run cannot be approved again"
                        + " with other training cases, because the centre has their masks; to use those, ask the centre for a new run."
                        + (run.hasRounds() ? " The site stores the final model even while it waits." : "")
                        + " To withdraw, decline the run.");
    }

    /** Offers changed files for a new approval if the training images are still those whose masks the centre has. */
    private Optional<Review.Offer> offerAgain(RunSettings run, FileList approved) {
        try {
            return approved.updated()
                    .filter(list -> list.changes().isEmpty())
                    .map(list -> offer(run, list))
                    .filter(offer -> sharedData(run).equals(Optional.of(offer.data())));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private Review.Offer offer(RunSettings run, FileList list) {
        // Loading may evict the images that the page shows.
        if (heldBytes == 0) {
            view.releaseImages();
        }
        SiteFolder cases = SiteImages.checked(properties, () -> files.open(list));
        SiteImages images = SiteImages.read(properties, cases, cache, run, heldBytes);
        PreparedRun prepared = prepare(images);
        lastReviewed = Optional.of(prepared);
        SharedMasks masks = prepared.masks();
        Map<String, String> terms = new TreeMap<>(SettingsLine.entries(properties));
        terms.put("data.images", Integer.toString(masks.images()));
        terms.put("data.patients", Long.toString(images.patientCount()));
        terms.put(Review.DATA_FINGERPRINT, images.dataset().fingerprint());
        terms.put(ApprovedFiles.TERM, files.save(list));
        // The ids change with the site's secret, which also determines the crops.
        terms.put("masks.first-id", masks.ids().get(0));
        view.clearRefusal(run.name());
        DenoiserPlan plan = images.denoiserPlan(properties, masks, secret);
        return new Review.Offer(
                DryRun.disclosure(properties, images, plan)
                        + (policy.approval() == Approval.MANUAL ? DryRun.workTime(plan) : "")
                        + noteOnAddedFiles(run, list),
                terms,
                prepared.examples());
    }

    private static String noteOnAddedFiles(RunSettings run, FileList list) {
        int added = list.addedFiles();
        if (added == 0) {
            return "";
        }
        LOG.info("Ignoring files that were added after the approval run={} files={}", run.name(), added);
        return "\nThe data folder has gained " + (added == 1 ? "1 file, which is" : added + " files, which are")
                + " ignored in this run. The next run uses the folder as it is then.";
    }

    @Override
    public boolean hasChangedFiles(RunSettings run) {
        return files.approvedFor(run).filter(list -> !list.changes().isEmpty()).isPresent();
    }

    /** The fingerprint of the data whose masks the centre has, if the site has joined this run. */
    Optional<String> sharedData(RunSettings run) {
        return decisions.log().history().sharedData(SiteDecisions.sha256(run));
    }

    /** Applies the policy's rules about the data, unless the same run and data have already passed them. */
    private PreparedRun prepare(SiteImages images) {
        for (Optional<PreparedRun> known : List.of(lastJoined, lastReviewed)) {
            if (known.isPresent() && known.get().isValidFor(images)) {
                return known.get();
            }
        }
        LOG.info(
                "Preparing the masks run={} images={}",
                images.run().name(),
                images.dataset().trainSize());
        SharedMasks masks = images.shared(properties, secret);
        policy.check(images, masks, properties.copyCheck());
        return new PreparedRun(images, masks, properties.copyCheck());
    }

    /** A fault of the folder or the disk says nothing about the run, so the site waits for its repair. */
    private Obstacle cannotLoad(RunSettings run, ErrorCode code) {
        return sharedData(run).isPresent() || FOLDER_FAULTS.contains(code)
                ? new Obstacle(Obstacle.Kind.UNREADABLE_DATA, code.appendTo("cannot load its data at the moment"))
                : new Obstacle(
                        Obstacle.Kind.UNSUITABLE, code.appendTo("the run does not fit the site's data or machine"));
    }

    /** Returns the run that was reviewed last, and pins its images in the cache until the context is closed. */
    PreparedRun hold(RunContext context) {
        PreparedRun prepared = lastReviewed.orElseThrow();
        lastJoined = lastReviewed;
        cache.pin();
        heldBytes = prepared.images().heapBytes();
        context.own((AutoCloseable) () -> {
            cache.release();
            heldBytes = 0;
        });
        return prepared;
    }

    @Override
    public void discardImages() {
        lastReviewed = Optional.empty();
        lastJoined = Optional.empty();
        view.releaseImages();
        cache.discard();
    }
}
