package org.asyndgan.cli.progress;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.Consumer;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.cli.TinyTraining;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.patients.CaseFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class LogFileTest {

    @Test
    void aLogAndItsNewFolderAreOwnerOnly(@TempDir Path folder) throws IOException {
        Path log = folder.resolve("state/site.log");

        LogFile.at(log);
        LoggerFactory.getLogger(LogFileTest.class).info("A line");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(log)))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(log.getParent())))
                .isEqualTo("rwx------");
    }

    @Test
    void aThreadLogsToItsOwnFile(@TempDir Path folder) throws Exception {
        LogFile.at(folder.resolve("command.log"));
        Logger log = LoggerFactory.getLogger(LogFileTest.class);

        Thread.ofPlatform()
                .start(() -> {
                    LogFile.ofThisThread(folder.resolve("site.log"));
                    log.info("of the site");
                })
                .join();
        log.info("of the command");

        assertThat(folder.resolve("site.log")).content().contains("of the site").doesNotContain("of the command");
        assertThat(folder.resolve("command.log")).content().contains("of the command");
    }

    @ParameterizedTest
    @ValueSource(strings = {"logback-command.xml", "logback-worker.xml", "logback-worker-json.xml", "/logback.xml"})
    void noConfigurationLogsANameHoweverTheMessageIsMade(String configuration, @TempDir Path folder) throws Exception {
        Path site = folder.resolve("mercy");
        for (String kind : List.of("images", "labels")) {
            PngFile.write(site.resolve(kind + "/Jane Roe.png"), new int[4], 1, 2, 2);
        }
        Files.writeString(site.resolve("manifest.csv"), "file,patient,split\nJane Roe.png,MRN-4711,train\n");
        CaseFiles files = SiteFolder.open(site).cases().getFirst();
        var failure = new CodedException(ErrorCode.IMAGE_UNREADABLE, "unlisted.dcm", new IOException("unlisted.dcm"));
        failure.addSuppressed(new NoSuchFileException("unlisted.dcm"));

        String logged = logged(configuration, folder.resolve("test.log"), log -> {
            log.warn("Cannot read " + files.image() + " step=17");
            log.warn("Skipped case={} of {}", files.name(), files.namedPatient());
            log.atWarn()
                    .addKeyValue("label", files.label())
                    .addKeyValue("why", failure)
                    .log("Skipped");
            log.warn("Because of {}, in {}", failure, "time");
            log.error("Failed", new CodedException(ErrorCode.BROKER_FAILED, "The broker lost Jane Roe.", failure));
        });

        assertThat(logged)
                .doesNotContain("Jane", "Roe", "4711", "unlisted")
                .contains("/[name] step=17", "case=[name] of [name]", "labels")
                .contains("The broker lost [name]. (ADG-125)", "ADG-206", "java.io.IOException", "LogFileTest.java");
    }

    /** Returns what reaches the console and the file. */
    private static String logged(String configuration, Path file, Consumer<Logger> logging) throws Exception {
        var context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        context.putProperty("org.asyndgan.log", file.toString());
        var configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(LogFile.class.getResource(configuration));
        PrintStream console = System.out;
        var printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            logging.accept(context.getLogger(LogFileTest.class));
        } finally {
            System.setOut(console);
            context.stop();
        }
        return printed.toString(StandardCharsets.UTF_8) + (Files.exists(file) ? Files.readString(file) : "");
    }

    @Test
    void aFailedCommandNamesTheFileOnlyOnItsConsole(@TempDir Path folder) throws IOException {
        for (String kind : List.of("images", "labels")) {
            Files.writeString(
                    Files.createDirectories(folder.resolve("site/" + kind)).resolve("john-poe.png"), "text");
        }
        LogFile.at(folder.resolve("command.log"));

        String printed = TinyTraining.refused(
                "inspect", "--data=" + folder.resolve("site"), "--sheet=" + folder.resolve("sheet.png"));

        assertThat(printed).contains("john-poe.png", "ADG-206");
        assertThat(folder.resolve("command.log")).content().contains("ADG-206").doesNotContain("john-poe");
    }
}
