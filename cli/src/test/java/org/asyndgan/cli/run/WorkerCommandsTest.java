package org.asyndgan.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.ComputeThreads;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.LocalSettings;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.Scoring;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerCommandsTest {

    @Test
    void onlyTheGeneratorGetsTheRunFileAndEachWorkerItsOwnSettings(@TempDir Path runs) {
        RunFolder folder = RunFolder.create(runs, "first");
        folder.keep(
                RunSettings.DEFAULT.with("name", "first"),
                new LocalSettings(
                        "../samples/nuclei",
                        List.of(),
                        Scoring.ALL_REAL,
                        Map.of("asyndgan.site.withhold-body", "true")));
        ComputeThreads.settle(folder, 0, 16, 4, note -> {});
        Map<String, List<String>> commands;
        try (LocalStack stack = LocalStack.prepare(folder.path())) {
            commands = new WorkerCommands(stack, folder).byRole(LocalData.of(folder));
        }

        String runFile = "--run-file=" + folder.settings();
        String ofSites = "--set=asyndgan.site.withhold-body=true";
        assertThat(commands.get("generator")).contains(runFile).doesNotContain(ofSites);
        assertThat(commands.get("segmenter")).doesNotContain(runFile, ofSites);
        assertThat(commands.get("site-tissue")).contains(ofSites).doesNotContain(runFile);
        assertThat(commands.values()).allMatch(command -> command.contains("--threads=4"));
        commands.values().forEach(command -> Asyndgan.commandLine().parseArgs(command.toArray(String[]::new)));
    }
}
