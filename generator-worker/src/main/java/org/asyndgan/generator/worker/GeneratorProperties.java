package org.asyndgan.generator.worker;

import io.micronaut.core.annotation.Nullable;
import java.nio.file.Path;
import java.util.List;
import org.asyndgan.runtime.setting.Flag;
import org.asyndgan.runtime.setting.SettingsException;
import org.asyndgan.runtime.setting.SettingsGroup;

/** Settings local to the generator. They are not published to the sites. */
@SettingsGroup(prefix = GeneratorProperties.PREFIX, worker = GeneratorWorker.NAME)
public record GeneratorProperties(
        @Flag(
                label = "SITE",
                value = "Sites allowed to join. On a restart, they are added to the run's existing sites.")
        @Nullable
        List<String> sites,

        @Flag(
                label = "SITE",
                value =
                        "Sites that the run neither trains with nor waits for while this flag is set. The masks of a site that has joined are still used; erase removes them.")
        @Nullable
        List<String> without,

        @Flag(
                label = "DIR",
                value = "Folder for the generator file, with one subfolder per run. Must be outside the state folder."
                        + " Default: results, beside the state folder.")
        @Nullable
        String results) {

    static final String PREFIX = "asyndgan.generator";

    public GeneratorProperties {
        sites = sites == null ? List.of() : List.copyOf(sites);
        without = without == null ? List.of() : List.copyOf(without);
    }

    /** Returns the absolute results folder; throws {@link SettingsException} if it is inside the state folder. */
    Path resultsBeside(String stateFolder) {
        Path state = Path.of(stateFolder).toAbsolutePath().normalize();
        Path folder = (results == null ? state.resolveSibling("results") : Path.of(results))
                .toAbsolutePath()
                .normalize();
        if (folder.startsWith(state)) {
            throw SettingsException.refused("The results folder " + folder + " is inside the state folder " + state
                    + ", which may be deleted after a run; set --results to a folder outside it");
        }
        return folder;
    }
}
