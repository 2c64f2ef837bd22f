package org.asyndgan.cli.run;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.discriminator.worker.SiteSecret;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.LocalSettings;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.segmentation.worker.SegmenterProperties;

/** The command lines of a local run's workers. */
public record WorkerCommands(LocalStack stack, RunFolder folder) {

    public static final String GENERATOR = "generator";
    public static final String SEGMENTER = "segmenter";

    private static final Pattern ROLE_PROPERTY = Pattern.compile("asyndgan\\.(generator|site|segmenter)\\..*");

    /** Returns the command lines of the generator, the sites and the segmentation trainer. */
    public Map<String, List<String>> byRole(LocalData data) {
        String sites = "--sites=" + String.join(",", data.siteNames());
        Map<String, List<String>> commands = new LinkedHashMap<>();
        commands.put(GENERATOR, of("generator", List.of(sites, "--run-file=" + folder.settings())));
        data.siteNames().forEach(site -> commands.put("site-" + site, site(site)));
        commands.put(SEGMENTER, segmenter());
        return commands;
    }

    public void writeSecrets(LocalData data) {
        // Secrets derived from the seed make a run reproducible.
        data.siteIds()
                .forEach(site -> SiteSecret.write(
                        folder.state(), site, SimulatedSecret.of(folder.run().seed(), site)));
    }

    /** Builds a command line from a subcommand, its flags, the common flags and the properties that apply to it. */
    public List<String> of(String subcommand, List<String> flags) {
        List<String> command = new ArrayList<>(List.of(
                subcommand,
                "--run=" + folder.run().name(),
                "--brokers=" + stack.broker().bootstrapServers(),
                "--registry=" + stack.registry().url(),
                "--state=" + folder.state(),
                "--threads=" + folder.threads().orElse(1),
                "--http-port=0"));
        command.addAll(flags);
        folder.local().properties().forEach((name, value) -> {
            if (name.startsWith("asyndgan." + subcommand)
                    || !ROLE_PROPERTY.matcher(name).matches()) {
                command.add("--set=" + name + "=" + value);
            }
        });
        return command;
    }

    private List<String> site(String site) {
        LocalSettings local = folder.local();
        List<String> flags = labelMap(LabelMapping.parse(local.labelMap()).of(site));
        // The parent command has already shown the warnings.
        flags.addAll(List.of("--name=" + site, "--data=" + folder.data().resolve(site), "--accept=all"));
        // No approval is needed: the user of a local run already has all the images.
        flags.add("--approval=DANGEROUSLY_UNCHECKED");
        if (!local.properties().containsKey("asyndgan.site.send-weights")) {
            flags.add("--send-weights");
        }
        return of("site", flags);
    }

    private List<String> segmenter() {
        List<String> flags = new ArrayList<>(List.of("--no-dataset"));
        if (!folder.local().properties().containsKey("asyndgan.segmenter.round-minutes")) {
            // The sites share one machine, and a site that fails ends the run.
            flags.add("--round-minutes=" + SegmenterProperties.MAX_ROUND_MINUTES);
        }
        return of("segment", flags);
    }

    private static List<String> labelMap(LabelMapping mapping) {
        return new ArrayList<>(mapping.equals(LabelMapping.NONE) ? List.of() : List.of("--label-map=" + mapping));
    }
}
