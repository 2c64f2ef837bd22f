package org.asyndgan.discriminator.worker;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStatus;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.RunSelection;

/** Shows the {@link SiteDriver} the centre's runs that have topics for this site. Not thread-safe. */
final class SiteSelection implements RunSelection {

    /** A site does not trust the centre, which can open any number of runs. */
    private static final int MAX_RUNS = 256;

    /** Missing topics are looked for again at this interval, because a site may be added to an open run. */
    private static final Duration TOPIC_QUERY_INTERVAL = Duration.ofSeconds(5);

    private final SiteDriver driver;
    private final SiteId site;
    private final Optional<String> onlyRun;
    private final Map<String, Boolean> hasTopics = new HashMap<>();
    private long topicsQueriedAt = System.nanoTime();

    /** The runs in which the site has nothing left to do. */
    private Set<String> done = Set.of();

    SiteSelection(SiteDriver driver, SiteId site, Optional<String> onlyRun) {
        this.driver = driver;
        this.site = site;
        this.onlyRun = onlyRun;
    }

    @Override
    public RunCatalog connect(LinkSettings link) {
        return new RunCatalog(link, MAX_RUNS);
    }

    @Override
    public Optional<RunSettings> select(RunCatalog catalog) {
        List<RunStatus> latestFirst = catalog.runs();
        if (hasTopics.size() > latestFirst.size()) {
            hasTopics.keySet().retainAll(names(latestFirst.stream()));
        }
        if (System.nanoTime() - topicsQueriedAt > TOPIC_QUERY_INTERVAL.toNanos()) {
            hasTopics.values().removeIf(found -> !found);
            topicsQueriedAt = System.nanoTime();
        }
        done = driver.finished(names(latestFirst.stream().filter(RunStatus::finished)));
        return driver.select(latestFirst.stream()
                .map(RunStatus::settings)
                .filter(run -> !isDone(run))
                .filter(run -> hasTopics.computeIfAbsent(run.name(), _ -> catalog.hasTopicsFor(run, site)))
                .toList());
    }

    private static Set<String> names(Stream<RunStatus> runs) {
        return runs.map(status -> status.settings().name()).collect(Collectors.toSet());
    }

    /** The rounds get a task of their own, which holds neither the discriminator nor the denoiser. */
    @Override
    public boolean staysWith(RunSettings run, RunCatalog catalog) {
        SiteStage before = driver.stage();
        return select(catalog).equals(Optional.of(run)) && driver.stage().equals(before);
    }

    @Override
    public boolean isDone(RunSettings run) {
        return done.contains(run.name());
    }

    @Override
    public void done(RunSettings run) {
        done = Set.of(run.name());
    }

    @Override
    public boolean isOver() {
        return onlyRun.filter(done::contains).isPresent() || driver.isShutDown();
    }

    @Override
    public String waitingFor() {
        return driver.waitingFor()
                .orElseGet(() -> "the generator to open "
                        + onlyRun.map(name -> "run " + name).orElse("a run") + " with site " + site);
    }
}
