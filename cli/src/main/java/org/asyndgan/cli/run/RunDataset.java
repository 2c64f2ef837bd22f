package org.asyndgan.cli.run;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FolderTree;
import org.asyndgan.runs.dataset.DatasetCopies;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.algorithm.SampleFile;

/**
 * Decides where a local run's data set lies. It is written to {@code withheld}, which is private like the rest of the
 * run's folder, and is renamed to the shareable {@code synthetic} only if the copy check finds no copy.
 */
public record RunDataset(RunFolder folder) {

    private SyntheticFolder shareable() {
        return SyntheticFolder.of(folder.path());
    }

    private SyntheticFolder withheld() {
        return new SyntheticFolder(folder.path().resolve("withheld"));
    }

    /** Call this first when a run is resumed. An unfinished run repeats its check, so no earlier result counts. */
    public void withholdUnlessPassed() {
        boolean hasPassed = Files.exists(folder.report()) && !hasCopies();
        if (!hasPassed && shareable().exists() && !withheld().exists()) {
            shareable().moveTo(withheld());
        }
        FolderTree.discard(SyntheticFolder.partOf(shareable().path()));
    }

    /** Writes the data set to the private folder, unless an earlier start has. */
    void write(SampleFile samples) {
        if (!withheld().exists()) {
            withheld().write(samples, folder.run(), List.of());
        }
    }

    /** Adds the result of the check to the data card, and publishes the data set if it has passed. */
    void conclude(SampleFile samples, DatasetCopies copies) {
        withheld()
                .addResults(
                        samples, folder.run(), List.of(), DatasetValidation.NONE, Optional.of(copies.description()));
        if (!hasCopies()) {
            withheld().moveTo(shareable());
        }
    }

    /** The data set, once its check is concluded. */
    SyntheticFolder current() {
        return hasCopies() ? withheld() : shareable();
    }

    boolean hasCopies() {
        return Files.exists(folder.copies());
    }

    /** Fails with ADG-450 if the check has found copies. */
    public void requireShareable() {
        if (hasCopies()) {
            throw new CodedException(
                    ErrorCode.COPY_ALARM,
                    "The data set has near copies of real images, so it is withheld in "
                            + withheld().path()
                            + ". Look at the pictures in " + folder.copies()
                            + ", which show the real image on the left. If all are false alarms, you may copy the data"
                            + " set from there. Otherwise start a new run, with more data or fewer steps.");
        }
    }
}
