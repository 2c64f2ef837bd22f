package org.asyndgan.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PrefetcherTest {

    @Test
    void computesTheNextElementOnAnotherThread() throws InterruptedException {
        var started = new CountDownLatch(2);
        var threads = new Prefetcher<>(
                position -> {
                    started.countDown();
                    return Thread.currentThread();
                },
                1);

        assertThat(threads.get(0)).isSameAs(Thread.currentThread());
        started.await();

        assertThat(threads.get(1)).isNotSameAs(Thread.currentThread());
    }

    @Test
    void returnsElementsInAnyOrder() {
        var squares = new Prefetcher<>(position -> position * position, 3);

        assertThat(LongStream.of(0, 1, 1, 3, 9, 2).map(squares::get)).containsExactly(0L, 1L, 1L, 9L, 81L, 4L);
    }

    @Test
    void throwsOnlyForTheElementThatFails() {
        var quotients = new Prefetcher<>(position -> 6 / (position - 1), 2);

        assertThat(quotients.get(0)).isEqualTo(-6);
        assertThatThrownBy(() -> quotients.get(1)).isInstanceOf(ArithmeticException.class);
        assertThat(quotients.get(2)).isEqualTo(6);
    }
}
