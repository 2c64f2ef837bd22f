package org.asyndgan.generator.worker;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.annotation.Nullable;
import java.util.List;
import org.asyndgan.worker.setting.Flag;

/** The generator's own settings, which the sites never see. */
@ConfigurationProperties(GeneratorProperties.PREFIX)
public record GeneratorProperties(
        @Flag(
                        label = "SITE",
                        value = "Sites that may take part. A restart keeps those that the run has, and may add more.")
                @Nullable
                List<String> sites,
        @Flag(label = "SITE", value = "Sites that the run goes on without, for as long as this is given.") @Nullable
                List<String> without,
        @Flag(label = "FILE", value = "Weights to begin with, as export writes them, instead of weights from the seed.")
                @Nullable
                String initialWeights) {

    static final String PREFIX = "asyndgan.generator";

    public GeneratorProperties {
        sites = sites == null ? List.of() : List.copyOf(sites);
        without = without == null ? List.of() : List.copyOf(without);
    }
}
