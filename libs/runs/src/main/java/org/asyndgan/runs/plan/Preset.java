package org.asyndgan.runs.plan;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.asyndgan.protocol.RunSettings;

/** The sizes of a run's networks and the lengths of its stages. Each preset is a partial run file among the resources. */
public enum Preset {
    /** The demo's run: a few minutes at 64 pixels. */
    QUICK,
    DEFAULT,
    /** Larger networks and batches, and five times the steps, for a GPU. */
    LARGE,
    /** The paper's method, without a draft, on networks that are small enough for a CPU. */
    PAPER,
    /** The networks, image size and steps of the paper's experiment on brain tumours. */
    PAPER_BRAIN,
    /** The networks, image size and steps of the paper's experiment on nuclei. */
    PAPER_NUCLEI;

    /** Returns the preset with a name such as {@code paper-brain}, or throws {@link IllegalArgumentException}. */
    public static Preset named(String name) {
        List<String> names = Stream.of(values()).map(Preset::toString).toList();
        if (!names.contains(name)) {
            throw new IllegalArgumentException(
                    "There is no preset '" + name + "'; choose one of " + String.join(", ", names));
        }
        return values()[names.indexOf(name)];
    }

    /** Returns the settings in the preset's file, by path, in a new map. */
    public Map<String, Object> read() {
        try (InputStream json = Preset.class.getResourceAsStream(this + ".json")) {
            return RunSettings.valuesIn(new String(json.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns all settings before they are fitted to any data. What the file leaves open is as in the default preset. */
    public RunSettings settings() {
        return RunSettings.DEFAULT.with(DEFAULT.read()).with(read());
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
