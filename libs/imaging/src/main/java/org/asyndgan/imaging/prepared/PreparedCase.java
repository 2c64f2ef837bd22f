package org.asyndgan.imaging.prepared;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.BodyCoverage;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.ScanBody;

/**
 * All that a {@link SiteDataset} keeps of one case.
 *
 * @param missingChannels the run's channels that the case lacks
 */
record PreparedCase(List<WorkingCase> slices, Set<Integer> missingChannels, BodyCoverage coverage) {

    /** Finds the body. The slices are resampled on access. */
    static PreparedCase of(LoadedCase loaded, ClassTable classes, DatasetSettings settings) {
        int[] positions = loaded.scan().positionsOf(settings);
        ScanBody body = settings.body() ? new ScanBody(loaded.scan(), settings.outline()) : null;
        return new PreparedCase(
                WorkingCase.of(loaded, classes, settings, body),
                IntStream.range(0, positions.length)
                        .filter(c -> positions[c] < 0)
                        .boxed()
                        .collect(Collectors.toSet()),
                body == null ? BodyCoverage.NONE : body.coverage());
    }

    /** Resamples all slices now, so that the scan can be collected. */
    PreparedCase onHeap() {
        return new PreparedCase(List.copyOf(slices), missingChannels, coverage);
    }
}
