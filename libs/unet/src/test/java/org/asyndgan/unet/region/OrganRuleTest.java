package org.asyndgan.unet.region;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.unet.region.Drawing.REGULAR;

import java.util.List;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OrganRuleTest {

    private static final List<String> NAMES = List.of("background", "liver", "other");

    @ParameterizedTest
    @ValueSource(
            strings = {
                REGULAR + " optional",
                "size=12~4 width=12~4 x=0.5~0.02 y=0.5~0.02",
                "size=12~1 width=12~1 x=0.5~0.15 y=0.5~0.15"
            })
    void aClassThatSomeLackOrThatVariesInSizeOrPlaceIsNoOrgan(String profile) {
        assertThat(OrganRule.organsOf(Drawing.run(NAMES, REGULAR, profile))).containsExactly(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Tumour", "liver_lesion", "GTVp", "PTV_70", "LymphNodes", "schwannoma", "nuclei"})
    void aRegularClassWithTheNameOfALesionIsNoOrgan(String name) {
        assertThat(OrganRule.organsOf(Drawing.run(List.of("background", "stomach", name), REGULAR, REGULAR)))
                .containsExactly(1);
    }

    @Test
    void theOnlyClassNeedsANameOrTheUsersWord() {
        RunSettings unnamed = Drawing.run(List.of(), REGULAR);

        assertThat(OrganRule.organsOf(unnamed)).isEmpty();
        assertThat(OrganRule.organsOf(unnamed.with("generator.organs", List.of(1))))
                .containsExactly(1);
        assertThat(OrganRule.organsOf(Drawing.run(List.of("background", "spleen"), REGULAR)))
                .containsExactly(1);
    }

    @Test
    void aClassThatTheUserHasNotListedAsAnOrganIsNone() {
        assertThat(OrganRule.organsOf(Drawing.run(NAMES, REGULAR, REGULAR).with("generator.organs", List.of(2))))
                .containsExactly(2);
    }

    @Test
    void unrelatedSlicesHaveNoOrgans() {
        assertThat(OrganRule.organsOf(Drawing.run(NAMES, REGULAR, REGULAR).with("image.sliceSpacing", 0.0)))
                .isEmpty();
    }
}
