package org.asyndgan.discriminator.approval;

import java.nio.file.Path;
import java.util.Optional;
import org.asyndgan.unet.ModelFiles;

/**
 * Every path that a site's worker writes in its state folder, which other sites and workers may share. The names are part of the
 * stored format. The purge reads both enums by exhaustive switches, so it cannot miss a new part.
 */
public record SiteLayout(Path state, String site) {

    private static final String PREFIX = "site-";

    public SiteLayout {
        state = state.toAbsolutePath();
    }

    /** The files and folders that belong to no single run. */
    public enum Part {
        EXAMPLE_MASKS(".examples"),
        FILE_LISTS(".files"),
        SPLIT(".split"),
        SPLIT_HASHES(".split-hashes"),
        AUDIT_LOG(".audit.jsonl"),
        AUDIT_RESERVE(".audit.reserve"),
        /** The answer journals. They are outside a run's folder, so that deleting that folder does not reset them. */
        ANSWERS(".answers"),
        SECRET(".secret"),
        PAGE_SECRET(".page-secret"),
        MISSED_RUNS(".missed"),
        /** States the format of the other parts. */
        FORMAT(".format"),
        /** Its lock keeps a purge and the site's workers apart. */
        LOCK(".lock");

        private final String suffix;

        Part(String suffix) {
            this.suffix = suffix;
        }
    }

    /** The site's folders within that of a run. */
    public enum RunPart {
        /** The networks in training, and what else the site needs to continue the run. */
        WORK,
        MODELS
    }

    public Path of(Part part) {
        return state.resolve(PREFIX + site + part.suffix);
    }

    public Path of(String run, RunPart part) {
        return switch (part) {
            case WORK -> state.resolve(run).resolve(PREFIX + site);
            case MODELS -> ModelFiles.ofSite(state, run, site);
        };
    }

    /** The answer journal of the run file with this hash. */
    public Path journal(String sha256) {
        return of(Part.ANSWERS).resolve(sha256);
    }

    /** The two images of a run's latest copy alarm. */
    public Path copyAlarmPicture(String run) {
        return of(run, RunPart.WORK).resolve("copy-alarm.png");
    }

    public Path progress(String run) {
        return of(run, RunPart.WORK).resolve("progress.json");
    }

    /** The folder of the caches of real images, which all sites of a state folder share. */
    public static Path imageCaches(Path state) {
        return state.resolve("image-cache");
    }

    /** The site whose audit log has this file name, if it is one. */
    static Optional<String> siteOfLog(String name) {
        String suffix = Part.AUDIT_LOG.suffix;
        return name.startsWith(PREFIX) && name.endsWith(suffix)
                ? Optional.of(name.substring(PREFIX.length(), name.length() - suffix.length()))
                : Optional.empty();
    }
}
