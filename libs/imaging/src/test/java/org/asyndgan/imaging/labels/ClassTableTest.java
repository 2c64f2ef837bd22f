package org.asyndgan.imaging.labels;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClassTableTest {

    @Test
    void namesAClassByItsValueUnlessItsNameIsUnique() {
        ClassTable classes = new ClassTable(List.of(0, 1, 2, 5)).named(Map.of(1, "core", 2, "core", 5, "edema"));

        assertThat(IntStream.range(0, 4).mapToObj(classes::name)).containsExactly("0", "1", "2", "edema");
    }
}
