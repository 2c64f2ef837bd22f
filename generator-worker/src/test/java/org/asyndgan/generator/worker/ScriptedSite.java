package org.asyndgan.generator.worker;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.link.SiteLink;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStatus;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.port.SiteInbox;
import org.asyndgan.runtime.RunContext;
import org.asyndgan.runtime.RunSelection;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.WorkerRole;

/** A site's worker without a discriminator: it answers each batch with the batch's own images, and notes its life cycle. */
final class ScriptedSite implements WorkerRole, RunSelection {

    /** Such as {@code open first}. */
    final List<String> calls = new CopyOnWriteArrayList<>();

    /** Batches of this step and later ones stay unanswered. */
    volatile long holdAt = Long.MAX_VALUE;

    volatile long latestStep = -1;

    Optional<String> onlyRun = Optional.empty();
    Predicate<RunSettings> accepts = _ -> true;

    private final Set<String> done = new HashSet<>();
    private final SiteId site;

    ScriptedSite(String name) {
        this.site = new SiteId(name);
    }

    @Override
    public Optional<RunSelection> selection() {
        return Optional.of(this);
    }

    /** Selects the latest open run that has topics for this site and meets the conditions. */
    @Override
    public Optional<RunSettings> select(RunCatalog catalog) {
        catalog.runs().stream().filter(RunStatus::finished).forEach(status -> done(status.settings()));
        return catalog.runs().stream()
                .map(RunStatus::settings)
                .filter(run -> !isDone(run) && accepts.test(run) && catalog.hasTopicsFor(run, site))
                .findFirst();
    }

    @Override
    public boolean staysWith(RunSettings run, RunCatalog catalog) {
        return select(catalog).equals(Optional.of(run));
    }

    @Override
    public boolean isDone(RunSettings run) {
        return done.contains(run.name());
    }

    @Override
    public void done(RunSettings run) {
        done.add(run.name());
    }

    @Override
    public boolean isOver() {
        return onlyRun.filter(done::contains).isPresent();
    }

    @Override
    public String waitingFor() {
        return "a run";
    }

    @Override
    public RunTask open(RunContext context) {
        int side = context.run().image().size();
        byte[] labels = new byte[side * side];
        Arrays.fill(labels, 0, side, (byte) 1);
        SiteLink link = context.own(new SiteLink(context.link(), context.run(), site));
        link.share(
                List.of(UnpaddedMasks.of(site, "0123456789abcdef0123456789abcdef", LabelMap.of(side, side, 2, labels))),
                () -> {});
        link.present(new SiteManifest(
                site,
                UUID.randomUUID().toString(),
                Participation.JOINED,
                1,
                1,
                CopyCheckStatus.OFF,
                /* hasDenoiser= */ false,
                0));
        link.startAt(link.answered());
        calls.add("open " + context.run().name());
        return new Answering(link, context.run().name());
    }

    private final class Answering implements RunTask {

        private final ArrayDeque<SiteInbox.Received> waiting = new ArrayDeque<>();
        private final SiteLink link;
        private final String run;

        Answering(SiteLink link, String run) {
            this.link = link;
            this.run = run;
        }

        @Override
        public int pollOnce() {
            link.poll().forEach(delivery -> waiting.add((SiteInbox.Received) delivery));
            if (waiting.isEmpty()) {
                return 0;
            }
            SyntheticBatch batch = waiting.peek().batch();
            latestStep = batch.generatedBy().step();
            if (latestStep >= holdAt) {
                return 0;
            }
            SiteReport report = new SiteReport(0.5, 0.5);
            link.answer(
                    new SiteCorrection(batch.id(), batch.generatedBy(), batch.images(), report),
                    waiting.remove().offset() + 1);
            return 1;
        }

        @Override
        public void finish() {
            calls.add("finish " + run);
        }

        @Override
        public void leave() {
            calls.add("leave " + run);
        }
    }
}
