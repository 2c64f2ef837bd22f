package org.asyndgan.discriminator.algorithm.denoiser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.ONE_STEP;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.patients;
import static org.asyndgan.discriminator.algorithm.denoiser.SmallSite.plan;

import java.io.IOException;
import java.nio.file.Path;
import org.assertj.core.api.Assertions;
import org.asyndgan.base.format.Json;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.SnapshotStore;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Formats 1 and 2 store the Dice scores of their own style check. */
class StoredStyleTest {

    private static final DenoiserPlan PLAN = plan(ONE_STEP, patients(6));
    private static final MemorySnapshots TRAINED = new MemorySnapshots();

    @TempDir
    private Path folder;

    @BeforeAll
    static void train() {
        try (DenoiserTraining training = DenoiserTraining.open(PLAN, schedule(TRAINED), /* mayTrain= */ true)) {
            while (!training.isDone()) {
                training.advance();
            }
        }
    }

    /** A real Dice of 0.65 needed 0.52, and from step 50 on the standard error of 0.04 less. One below 0.2 needed only that step. */
    @ParameterizedTest
    @CsvSource({
        "0.65, 0.53, 12, PASSED",
        "0.65, 0.53, 11, POOR_STYLE",
        "0.65, 0.51, 25, POOR_STYLE",
        "0.65, 0.51, 50, PASSED",
        "0.65, 0.47, 600, POOR_STYLE",
        "0.19, 0.30, 25, POOR_STYLE",
        "0.19, 0.00, 50, PASSED",
        ", , 1, PASSED"
    })
    void aDenoiserOfAnEarlierReleaseKeepsItsVerdict(
            String real, String generated, long keptStep, DenoiserVerdict verdict) throws IOException {
        String scores = real == null ? "null" : """
                {"real": %s, "generated": %s, "margin": {"value": 0, "standardError": 0.04}}""".formatted(real, generated);
        Snapshot<ObjectNode> current = TRAINED.latest(ObjectNode.class).orElseThrow();
        ObjectNode result = current.state().withObjectProperty("result");
        result.remove("styleVerdictOrNull");
        result.put("keptStep", keptStep).set("styleOrNull", Json.MAPPER.readTree(scores));
        var store = new SnapshotFolder(folder, TrainingIdentity.of(ONE_STEP, "site mercy"), Assertions::fail);
        store.save(2, current);

        try (DenoiserTraining training = DenoiserTraining.open(PLAN, schedule(store), /* mayTrain= */ false)) {
            assertThat(training.verdict()).as(training.description()).isEqualTo(verdict);
        }
    }

    private static SnapshotSchedule schedule(SnapshotStore store) {
        return new SnapshotSchedule(store, () -> 0, new SnapshotSchedule.Observer() {});
    }
}
