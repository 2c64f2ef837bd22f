package org.asyndgan.nn.backend;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.asyndgan.base.CodedException;
import org.junit.jupiter.api.Test;

class EngineTest {

    @Test
    void refusesABackendThatIsNotOnTheClassPath() {
        assertThatThrownBy(() -> Engine.use("torch", "cpu"))
                .isInstanceOf(CodedException.class)
                .hasMessage("There is no engine torch on the class path; engines are nd4j. Start with ./asyndgan"
                        + " --engine torch, which adds that engine, or set asyndgan.engine.backend to one of them."
                        + " (ADG-638)");
    }

    @Test
    void refusesAnInvalidDevice() {
        assertThatThrownBy(() -> Engine.use("nd4j", "tpu"))
                .isInstanceOf(CodedException.class)
                .hasMessage("The device must be cpu or cuda, not tpu; set asyndgan.engine.device (--device)."
                        + " (ADG-638)");
    }

    @Test
    void refusesADeviceThatNd4jCannotChoose() {
        assertThatThrownBy(() -> Engine.use("nd4j", "cuda"))
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll("ND4J found no GPU", "--engine torch", "ADG-638");
    }
}
