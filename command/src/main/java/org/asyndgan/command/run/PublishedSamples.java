package org.asyndgan.command.run;

import java.util.List;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SyntheticSample;
import org.asyndgan.core.segmentation.SampleCollector;
import org.asyndgan.transport.link.SampleLink;
import org.asyndgan.transport.log.LinkSettings;

/** Reads the synthetic data set that a run has published. */
public final class PublishedSamples {

    private PublishedSamples() {}

    /**
     * Returns all samples in index order.
     *
     * @throws CodedException ADG-712 if the data set is missing or incomplete
     */
    public static List<SyntheticSample> read(LinkSettings link, RunSettings run) {
        SampleCollector collector = new SampleCollector();
        try (SampleLink samples = new SampleLink(link, run)) {
            return samples.readToEnd().stream()
                    .map(collector::add)
                    .flatMap(Optional::stream)
                    .findFirst()
                    .orElseThrow(() -> new CodedException(
                            ErrorCode.DATASET_NOT_WRITTEN,
                            "Run " + run.name() + " has not published its synthetic images yet: the generator does so"
                                    + " after its last step."));
        }
    }
}
