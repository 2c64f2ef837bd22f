package org.asyndgan.core.generator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class MaskComparisonTest {

    private final MaskComparison comparison = new MaskComparison();

    @Test
    void reportsAClassThatIsSpreadOverMoreMasks() {
        add(10, 4, 2);
        add(10, 0, 2);

        assertThat(warnings()).singleElement().asString().contains("40 pixels in 20 new", "40 pixels in 10 of");
    }

    @Test
    void reportsAClassThatShrinks() {
        add(20, 5, 3);

        assertThat(warnings()).singleElement().asString().startsWith("Warning: class tumour covers 60 pixels");
    }

    @Test
    void acceptsSmallDifferences() {
        add(20, 4, 5);

        assertThat(warnings()).isEmpty();
    }

    @Test
    void reportsARareClassOnlyIfItIsLost() {
        add(3, 4, 0);
        assertThat(warnings()).hasSize(1);

        add(1, 4, 1);
        assertThat(warnings()).isEmpty();
    }

    private void add(int masks, int realArea, int newArea) {
        for (int i = 0; i < masks; i++) {
            comparison.add(mask(realArea), mask(newArea));
        }
    }

    private static LabelMap mask(int area) {
        return LabelMap.generate(1, 6, 2, p -> p < area ? 1 : 0);
    }

    private List<String> warnings() {
        return comparison.warnings(List.of("background", "tumour")::get);
    }
}
