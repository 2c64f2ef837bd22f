package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NetworkBenchmarkTest {

    @ParameterizedTest
    @EnumSource
    void takesAStepOf(NetworkBenchmark.NetworkKind network) {
        var benchmark = new NetworkBenchmark();
        benchmark.network = network;
        benchmark.setting = Setting.DEFAULT;
        var steps = new EngineSteps();
        steps.open(benchmark);

        assertThatCode(steps::step).doesNotThrowAnyException();
    }
}
