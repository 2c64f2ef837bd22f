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

/** Reads what a run has released. */
public final class PublishedSamples {

    private PublishedSamples() {}

    /**
     * All samples of the release, in the order of their indices.
     *
     * @throws CodedException ADG-712 if it is not there, or not whole yet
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
                            "Run " + run.name() + " has not released its synthetic images yet: the generator does so"
                                    + " after its last step."));
        }
    }
}
