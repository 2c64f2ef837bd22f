package org.asyndgan.runs.dataset;

import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.Progress;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.link.RunTail;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.segmentation.algorithm.SampleFile;

/** Reads the synthetic data set that a run has published. */
public final class PublishedSamples {

    private PublishedSamples() {}

    /**
     * Streams all samples into a file in the temporary folder. The caller closes it.
     *
     * @throws CodedException ADG-712 if the data set is missing, incomplete or not final
     */
    public static SampleFile read(LinkSettings link, RunSettings run, Path temporaryFolder) {
        SampleFile file = new SampleFile(temporaryFolder, run);
        try (RunCatalog catalog = new RunCatalog(link);
                RunTail<SyntheticSample> samples = RunTail.samples(link, run)) {
            // Until the run is finished, a withdrawal can still replace a complete revision.
            if (catalog.isFinished(run.name())) {
                samples.readToEnd(sample -> {
                    file.add(sample);
                    Progress.report("images read", file.gathered(), file.expected());
                });
            }
            if (!file.isWhole()) {
                throw new CodedException(
                        ErrorCode.DATASET_NOT_WRITTEN,
                        "Run " + run.name() + " has not published its synthetic images yet: the generator does so"
                                + " after its last step.");
            }
            return file;
        } catch (RuntimeException e) {
            file.close();
            if (e instanceof CodedException coded && coded.code() == ErrorCode.BROKER_REFUSES) {
                throw new CodedException(
                        ErrorCode.BROKER_REFUSES,
                        e.getMessage().replace(" (" + coded.code() + ")", "")
                                + " If this is a site's kit, ask the centre for the data set, which only the trainer's kit can read.",
                        e);
            }
            throw e;
        }
    }
}
