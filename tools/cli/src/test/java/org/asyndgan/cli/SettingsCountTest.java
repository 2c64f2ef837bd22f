package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.micronaut.context.annotation.ConfigurationProperties;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

/** Every setting costs documentation and tests, so adding one is a decision. */
class SettingsCountTest {

    /** How a process runs, not what it computes or shares. */
    private static final List<String> OF_A_PROCESS = List.of(
            "run",
            "threads",
            "exitWithParent",
            "host",
            "port",
            "allowedHosts",
            "linger",
            "backend",
            "device",
            "dangerouslyOpenToOtherMachines");

    @Test
    void aRunHas51() {
        assertThat(RunSettings.DEFAULT.values()).hasSize(51);
    }

    /** A name that several parties have, such as labelMap, counts once. */
    @Test
    void partiesHave24AndTheirProcesses10() {
        Set<String> names = properties().map(RecordComponent::getName).collect(Collectors.toSet());

        assertThat(names).containsAll(OF_A_PROCESS).hasSize(24 + 10);
    }

    static Stream<RecordComponent> properties() {
        return new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .withImportOption(location -> location.contains("Properties.class"))
                        .importPackages("org.asyndgan")
                        .stream()
                        .filter(type -> type.isAnnotatedWith(ConfigurationProperties.class))
                        .flatMap(type -> Stream.of(type.reflect().getRecordComponents()));
    }
}
