package org.asyndgan.kafka.link;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.kafka.Decoded;
import org.asyndgan.kafka.Resources;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStatus;
import org.asyndgan.protocol.SiteId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The runs of a federation, from {@code F.runs}, ordered by when they were last opened or finished. Thread-safe. */
public final class RunCatalog implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunCatalog.class);
    private static final int MAX_DOUBLINGS = 10;

    private final LinkSettings link;
    private final int maxRuns;
    private final Topic<RunStatus> topic;
    private final Resources resources = new Resources();
    private final SchemaRegistry registry;
    private final LogReader reader;
    private final List<RunStatus> latestFirst = new ArrayList<>();
    /** Why the record of each skipped run cannot be read, by its name. */
    private final Map<String, String> unreadable = new TreeMap<>();

    /** When to read the topic again because a record was skipped; the registry may have lacked its schema only briefly. */
    private OptionalLong retryNanos = OptionalLong.empty();

    private int retries;

    /** Reads all existing runs. A missing topic means that there are none yet. */
    public RunCatalog(LinkSettings link) {
        this(link, Integer.MAX_VALUE);
    }

    /** Keeps only {@code maxRuns} runs. The oldest finished run is forgotten first, then the oldest open one. */
    public RunCatalog(LinkSettings link, int maxRuns) {
        this.link = link;
        this.maxRuns = maxRuns;
        this.topic = Topics.runs(link.federation());
        try {
            registry = resources.add(new SchemaRegistry(link.registry()));
            reader = resources.add(LogReader.tailing(link.broker(), "runs"));
            readAll();
        } catch (RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    private void readAll() {
        long end = reader.exists(topic) ? reader.end(topic) : 0;
        retryNanos = OptionalLong.empty();
        reader.follow(topic, 0);
        reader.readUpTo(topic, end, record -> decode(record).ifPresent(this::put));
    }

    /**
     * Returns all runs, latest first. Does not wait for new records, so a change may take a few calls to appear.
     *
     * @throws TransportException ADG-505 if a run's settings have changed since this catalog first read them
     */
    public synchronized List<RunStatus> runs() {
        for (var next = reader.poll(Duration.ZERO); next.isPresent(); next = reader.poll(Duration.ZERO)) {
            decode(next.get()).ifPresent(status -> {
                requireSame(status.settings());
                put(status);
            });
        }
        if (retryNanos.isPresent() && System.nanoTime() - retryNanos.getAsLong() >= 0) {
            retries++;
            readAll();
        }
        return List.copyOf(latestFirst);
    }

    /** The names of the runs that {@link #runs} has left out because it cannot read them, such as those of a newer release. */
    public synchronized List<String> unreadable() {
        return List.copyOf(unreadable.keySet());
    }

    /** Skips unreadable records, so that a run opened by a newer release does not block all other runs. */
    private Optional<RunStatus> decode(ConsumerRecord<String, byte[]> record) {
        return switch (registry.read(topic, record.value())) {
            case Decoded.Valid(var run) -> Optional.of(run);
            case Decoded.Refused(var reason) -> {
                LOG.warn("Skipped a run, whose record {} offset={}", reason, record.offset());
                if (record.key() != null && unreadable.size() < maxRuns) {
                    unreadable.put(record.key(), reason);
                }
                Duration backoff = Duration.ofSeconds(1L << Math.min(retries, MAX_DOUBLINGS));
                retryNanos = OptionalLong.of(System.nanoTime() + backoff.toNanos());
                yield Optional.empty();
            }
        };
    }

    private void put(RunStatus status) {
        unreadable.remove(status.settings().name());
        named(status.settings().name(), latestFirst).ifPresent(latestFirst::remove);
        if (latestFirst.size() == maxRuns) {
            int oldestFinished =
                    latestFirst.stream().map(RunStatus::finished).toList().lastIndexOf(true);
            latestFirst.remove(oldestFinished >= 0 ? oldestFinished : maxRuns - 1);
        }
        latestFirst.add(0, status);
    }

    /** Throws {@link TransportException} (ADG-505) if a run of this name has different settings. */
    synchronized void requireSame(RunSettings run) {
        RunSettings first =
                named(run.name(), latestFirst).map(RunStatus::settings).orElse(run);
        if (!first.equals(run)) {
            Map<String, Object> differences = new TreeMap<>(first.values());
            differences.entrySet().removeAll(run.values().entrySet());
            throw new TransportException(
                    ErrorCode.RUN_MISMATCH,
                    "Run " + run.name() + " was opened with " + differences + ", and a run's settings never change."
                            + " Start the generator with those settings, or with another name for --run.",
                    null);
        }
    }

    private static Optional<RunStatus> named(String name, List<RunStatus> runs) {
        return runs.stream()
                .filter(status -> status.settings().name().equals(name))
                .findFirst();
    }

    public Optional<RunStatus> find(String name) {
        return named(name, runs());
    }

    public Optional<RunStatus> latest() {
        return runs().stream().findFirst();
    }

    public boolean isFinished(String name) {
        return find(name).filter(RunStatus::finished).isPresent();
    }

    /**
     * Returns the named run, or the latest run if no name is given.
     *
     * @throws TransportException ADG-130 if there is none, or the named one cannot be read
     */
    public RunStatus require(Optional<String> name) {
        List<String> names =
                runs().stream().map(status -> status.settings().name()).toList();
        if (name.filter(unreadable()::contains).isPresent()) {
            throw new TransportException(
                    ErrorCode.NO_SUCH_RUN,
                    "Run " + name.get() + " cannot be read, because its record " + reasonFor(name.get())
                            + ". If no newer release opened it, check the schema registry.",
                    null);
        }
        String message = "Federation " + link.federation() + " has no run " + name.orElse("yet") + "; its runs are "
                + names + ". Check --run and the federation, or start the generator first.";
        return name.map(this::find)
                .orElseGet(this::latest)
                .orElseThrow(() -> new TransportException(ErrorCode.NO_SUCH_RUN, message, null));
    }

    private synchronized String reasonFor(String unreadableRun) {
        return unreadable.get(unreadableRun);
    }

    /** Asks the broker whether the generator has created a site's topics for a run. */
    public synchronized boolean hasTopicsFor(RunSettings run, SiteId site) {
        return reader.existing()
                .containsAll(
                        link.topics(run).ofSite(site).stream().map(Topic::name).toList());
    }

    /** Queries the broker for the sites of a run whose topics this client is allowed to see. */
    public synchronized List<SiteId> sitesOf(RunSettings run) {
        return link.topics(run).sitesAmong(reader.existing());
    }

    @Override
    public synchronized void close() {
        resources.close();
    }
}
