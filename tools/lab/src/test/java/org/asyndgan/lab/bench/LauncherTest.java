package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.asyndgan.runs.plan.RunFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LauncherTest {

    @Test
    void startsAWorkerWithTheUsersCollector(@TempDir Path runs) {
        RunFolder folder = RunFolder.create(runs, "first");
        // Java chooses this collector on no machine by itself.
        var launcher = new Launcher(folder, List.of("-XX:+UseParallelGC", "-Xlog:gc", "--dry-run"));

        WorkerProcess worker = launcher.start("site", List.of("site"));
        ProcessHandle.of(worker.pid()).ifPresent(process -> process.onExit().join());

        assertThat(folder.log("site")).content().contains("Using Parallel");
    }

    @Test
    void aWorkerInheritsNeitherAnAgentNorTheTerminal() {
        assertThat(Launcher.inherited(List.of("-Xmx8g", "-agentlib:jdwp", "-Dorg.asyndgan.terminal=true", "-Da=b")))
                .containsExactly("-Xmx8g", "-Da=b");
    }
}
