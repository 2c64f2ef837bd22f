package org.asyndgan.networks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.protocol.RunSettings.DEFAULT;

import org.asyndgan.nn.diffusion.PretrainedWeights;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

class RunNetworksTest {

    @Test
    void comparesImagesAndNetworksOnlyWhenAsked() {
        RunSettings odd = DEFAULT.with("image.size", 20);
        RunSettings deep = DEFAULT.with("discriminator.kind", "PATCH").with("discriminator.layers", 5);

        new RunNetworks(DEFAULT).requireFit();
        assertThat(new GeneratorPasses(DEFAULT.with("image.size", 1)).rowsPerPass())
                .isEqualTo(32);
        assertThatThrownBy(new RunNetworks(odd)::requireFit)
                .hasMessageContainingAll("image.size 20", "multiple of 8", "at least 16");
        assertThatThrownBy(new RunNetworks(deep)::requireFit).hasMessageEndingWith("a size of 128 or more");
    }

    @Test
    void needsThePretrainedWeightsOfThisBuildOnlyWithADraft() {
        RunSettings other = DEFAULT.with("draft.pretrained", "0".repeat(64));

        assertThat(DEFAULT.draft().pretrained())
                .isEqualTo(PretrainedWeights.builtIn().checksum());
        assertThatThrownBy(new RunNetworks(other)::requireFit)
                .hasMessageContainingAll("draft.pretrained", "same version");
        new RunNetworks(other.with("generator.kind", "DIRECT")).requireFit();
        assertThatThrownBy(() -> DEFAULT.with("draft.pretrained", "weights.safetensors"))
                .hasMessageContaining("SHA-256");
    }
}
