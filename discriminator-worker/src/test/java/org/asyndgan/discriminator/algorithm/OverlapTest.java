package org.asyndgan.discriminator.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class OverlapTest {

    @Test
    void runsBothAtTheSameTime() {
        Thread caller = Thread.currentThread();
        Phaser both = new Phaser(2);
        Supplier<String> background = () -> {
            assertThat(Thread.currentThread()).isNotSameAs(caller);
            both.arriveAndAwaitAdvance();
            return "result";
        };

        assertThat(Overlap.run("other", background, both::arriveAndAwaitAdvance))
                .isEqualTo("result");
    }

    @Test
    void rethrowsTheFailureOfEitherUnchanged() {
        var exception = new IllegalStateException();
        var error = new OutOfMemoryError();
        Supplier<String> failing = () -> {
            throw exception;
        };
        Supplier<String> exhausted = () -> {
            throw error;
        };

        assertThatThrownBy(() -> Overlap.run("other", failing, () -> {})).isSameAs(exception);
        assertThatThrownBy(() -> Overlap.run(
                        "other", () -> "", () -> assertThat(failing.get()).isNotNull()))
                .isSameAs(exception);
        assertThatThrownBy(() -> Overlap.run(
                        "other", exhausted, () -> assertThat(failing.get()).isNotNull()))
                .isSameAs(error);
    }

    @Test
    void handlesTheResultEvenIfTheForegroundFails() {
        List<String> handled = new ArrayList<>();
        Runnable failing = () -> {
            throw new IllegalStateException();
        };

        assertThatThrownBy(() -> Overlap.run("test", () -> "alarm", failing, handled::add))
                .isInstanceOf(IllegalStateException.class);

        assertThat(handled).containsExactly("alarm");
    }
}
