package org.asyndgan.cli.progress;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.sift.MDCBasedDiscriminator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.joran.spi.JoranException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Configures Logback. Stack traces go to a file; a process that was started with a configuration keeps it. */
public final class LogFile {

    private static final String CONFIGURATION_PROPERTY = "logback.configurationFile";
    private static final String FILE = "org.asyndgan.log";
    private static final String FORMAT = "ASYNDGAN_LOG_FORMAT";
    private static boolean isConfigured = System.getProperty(CONFIGURATION_PROPERTY) != null;

    private LogFile() {}

    /** Logs to the console and the file, or only to the console as JSON if ASYNDGAN_LOG_FORMAT is {@code json}. */
    public static void ofWorker(Path file) {
        // The default handler would print the exception's message, and the console of a service is a log.
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> LoggerFactory.getLogger(LogFile.class)
                .error(
                        "The thread {} has ended with {}",
                        thread.getName(),
                        error.getClass().getName(),
                        error));
        if (!isConfigured && "json".equalsIgnoreCase(System.getenv(FORMAT))) {
            configure("logback-worker-json.xml");
        }
        if (!isConfigured) {
            name(file != null ? file : ofCommands());
            configure("logback-worker.xml");
        }
    }

    /** Logs to the file only. */
    public static void at(Path file) {
        name(file);
        configure("logback-command.xml");
    }

    /** Sends what the calling thread logs to a file of its own. */
    public static void ofThisThread(Path file) {
        MDC.put("logFile", file.toString());
    }

    /** Reads the path that {@link #ofThisThread} has set. Logback's own class ignores values with a slash. */
    public static final class PathDiscriminator extends MDCBasedDiscriminator {
        @Override
        public String getDiscriminatingValue(ILoggingEvent event) {
            return event.getMDCPropertyMap().getOrDefault(getKey(), getDefaultValue());
        }
    }

    /** Logs to the file that all of a user's commands share, unless logging is configured already. */
    public static void anywhere() {
        if (!isConfigured) {
            at(ofCommands());
        }
    }

    /** A container's user may have no home folder. */
    private static Path ofCommands() {
        Path home = Path.of(System.getProperty("user.home"));
        return Files.isWritable(home)
                ? home.resolve(".asyndgan/command.log")
                : Path.of(System.getProperty("java.io.tmpdir"), "asyndgan-" + UUID.randomUUID(), "command.log");
    }

    /** Names the log in a message: by its path, if it is a file. */
    public static String description() {
        return System.getProperty(FILE, "the log");
    }

    private static void name(Path file) {
        System.setProperty(FILE, file.toString());
    }

    /** Loads a logging configuration, first resetting the context because libraries may have created loggers. */
    private static void configure(String resource) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        try {
            configurator.doConfigure(LogFile.class.getResource(resource));
            isConfigured = true;
        } catch (JoranException e) {
            throw new IllegalStateException("The logging configuration " + resource + " is invalid", e);
        }
    }
}
