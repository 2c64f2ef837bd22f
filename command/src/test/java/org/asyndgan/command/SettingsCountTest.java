package org.asyndgan.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.micronaut.context.annotation.ConfigurationProperties;
import java.util.Map;
import java.util.stream.Collectors;
import org.asyndgan.core.protocol.RunSettings;
import org.junit.jupiter.api.Test;

/** Every setting costs documentation and tests, so adding one is a decision: docs/decisions.md has these numbers. */
class SettingsCountTest {

    @Test
    void aRunHas38() {
        assertThat(RunSettings.DEFAULT.values()).hasSize(38);
    }

    @Test
    void partiesHave24AndTheirProcesses12() {
        Map<String, Integer> counts = new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .withImportOption(location -> location.contains("Properties.class"))
                        .importPackages("org.asyndgan")
                        .stream()
                        .filter(type -> type.isAnnotatedWith(ConfigurationProperties.class))
                        .collect(Collectors.toMap(
                                type -> type.getSimpleName().replace("Properties", ""),
                                type -> type.reflect().getRecordComponents().length));

        assertThat(counts)
                .containsAllEntriesOf(Map.of("Site", 11, "Generator", 3, "Segmenter", 4, "Link", 6))
                .containsAllEntriesOf(Map.of("Worker", 4, "Http", 4, "Engine", 2, "SitePage", 1, "Live", 1))
                .hasSize(9);
    }
}
