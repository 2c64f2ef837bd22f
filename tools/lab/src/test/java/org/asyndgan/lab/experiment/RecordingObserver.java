package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.segmentation.evaluation.ExperimentObserver;

/** Records the stages and checks the progress. */
public record RecordingObserver(List<String> stages) implements ExperimentObserver {

    public RecordingObserver() {
        this(new ArrayList<>());
    }

    @Override
    public void stage(String what) {
        stages.add(what);
    }

    @Override
    public void note(String what) {
        assertThat(what).isNotBlank();
    }

    @Override
    public void progress(String unit, long done, long total, String details) {
        assertThat(done).isBetween(1L, total);
    }
}
