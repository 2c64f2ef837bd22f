package org.asyndgan.command;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.asyndgan.federation.Kit;
import org.asyndgan.transport.log.LinkSettings;
import org.asyndgan.worker.setting.LinkProperties;
import org.asyndgan.worker.setting.Settings;
import org.asyndgan.worker.setting.SettingsFile;
import org.asyndgan.worker.setting.WorkerArguments;
import picocli.CommandLine.Option;

/** Options that locate a federation's brokers and registry, for commands other than workers. */
public final class ClusterOptions {

    @Option(names = "--brokers", paramLabel = "HOST:PORT,...", description = "Kafka brokers.")
    private String brokers;

    @Option(names = "--registry", paramLabel = "URL", description = "URL of the schema registry.")
    private String registry;

    @Option(
            names = "--federation",
            paramLabel = "NAME",
            description = "Federation name (from the kit, or else asyndgan).")
    private String federation;

    @Option(names = "--config", paramLabel = "FILE", description = "An application.yml to use instead of a kit.")
    private Path config;

    /** Returns the connection settings. Flags override the values in the kit, which may be null. */
    public LinkSettings link(Path kit) {
        Map<String, Object> settings = new TreeMap<>(kit == null ? Map.of() : Kit.settings(kit));
        put(settings, "federation", federation);
        put(settings, "brokers", brokers);
        put(settings, "registry", registry);
        Map<String, Object> file = config == null ? Map.of() : SettingsFile.read(config);
        return Settings.bind(new WorkerArguments(settings, file, UnaryOperator.identity()), LinkProperties.class)
                .settings();
    }

    private static void put(Map<String, Object> settings, String name, String value) {
        if (value != null) {
            settings.put("asyndgan.link." + name, value);
        }
    }

    public boolean isGiven() {
        return federation != null || brokers != null || registry != null || config != null;
    }
}
