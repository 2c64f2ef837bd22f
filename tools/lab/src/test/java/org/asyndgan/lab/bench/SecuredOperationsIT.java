package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import javax.imageio.ImageIO;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.status.SiteStatus;
import org.asyndgan.federation.Kit;
import org.asyndgan.federation.SecuredStack;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.imaging.volume.DicomWriter;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.StopSignal;
import org.asyndgan.runtime.Worker;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationTraining;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** An operator's mishaps with real workers in a TLS federation. East has DICOM radiographs, west loses its data, and north is late. */
@Tag("long")
@Tag("secured")
@SuppressWarnings("FutureReturnValueIgnored") // some workers are only watched through the log
class SecuredOperationsIT extends AppenderBase<ILoggingEvent> {

    private static final SiteId EAST = new SiteId("east");
    private static final SiteId WEST = new SiteId("west");
    private static final SiteId NORTH = new SiteId("north");
    private static final List<SiteId> SITES = List.of(EAST, WEST, NORTH);
    private static final RunSettings PILOT = RunSettings.DEFAULT
            .with(Map.of("name", "pilot", "mode", "SYNC", "steps", 2, "image.size", 32, "discriminator.width", 4))
            .with(Map.of("generator.kind", "DIRECT", "generator.width", 4, "generator.samples", 6))
            .with(Map.of("segmentation.steps", 4, "segmentation.rounds", 1, "segmentation.batchSize", 2))
            .with(Map.of("segmentation.width", 4, "segmentation.depth", 1));

    private final Logger rootLogger = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);

    @SuppressWarnings("JdkObsolete") // several threads append to it
    private final StringBuffer log = new StringBuffer();

    private final StopSignal stop = new StopSignal();
    private final List<CompletableFuture<Integer>> workers = new ArrayList<>();
    private SecuredStack stack;

    @TempDir
    Path root;

    @BeforeEach
    void openFederation() throws IOException {
        // A failing command would otherwise configure the log later, which removes this appender.
        LogFile.anywhere();
        start();
        rootLogger.addAppender(this);
        stack = new SecuredStack(root, SITES);
    }

    @AfterEach
    void closeFederation() {
        stop.request("the test is over");
        workers.forEach(CompletableFuture::join);
        stack.close();
        rootLogger.detachAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        log.append(event.getThreadName() + ": " + event.getFormattedMessage() + " " + event.getKeyValuePairs() + "\n");
    }

    @Test
    void everyPartyKnowsItsRunAndASiteWithBrokenDataStillGetsTheModel() throws IOException {
        SITES.forEach(site -> Squares.write(data(site), 32, 20, new SplittableRandom(SITES.indexOf(site))));
        convertToRadiographs(data(EAST).resolve("images"));
        RunAdmin.open(stack.link("generator"), PILOT, SITES);
        site(EAST, "AUTOMATIC");
        site(WEST, "MANUAL");
        approve(WEST, "pilot");
        finish(work("generator", "generator", Map.of("asyndgan.run", "pilot", "asyndgan.generator.without", "north")));

        aLateSiteLearnsThatTheRunIsOver();
        CompletableFuture<Integer> trainer = aLostDataFolderPausesTheSite();
        aSiteWithAChangedLabelStoresTheModel(trainer);
        aSiteWithRadiographsHasFineTunedAndScoredTheModel();
        aTrainerWithoutARunNameWaitsForTheNextRun();
        anApprovalWarnsOfAnOutstandingModel();

        assertThat(log.toString()).contains("west: Participation").doesNotContain(".png", ".dcm");
    }

    private void aLateSiteLearnsThatTheRunIsOver() {
        site(NORTH, "MANUAL");
        untilLogged("north: Idle");

        assertThat(runs(1, NORTH, "approve", "pilot")).contains("finished without this site", "centre for the model");
        assertThat(runs(0, NORTH)).contains("pilot has finished without this site");
        assertThat(log.toString()).containsPattern("north: .*pilot has finished without this site");
    }

    private CompletableFuture<Integer> aLostDataFolderPausesTheSite() throws IOException {
        until(() -> Files.exists(model(WEST).resolve(ModelFiles.OWN)));
        Files.move(data(WEST), root.resolve("away"));

        var trainer = work("segmenter", "segmenter", Map.of("asyndgan.segmenter.round-minutes", 1));

        until(() -> new SiteStatus(staff(WEST).log()).of("pilot").state().contains("ADG-452"));
        return trainer;
    }

    private void aSiteWithAChangedLabelStoresTheModel(CompletableFuture<Integer> trainer) throws IOException {
        for (int i = 0; i < 20; i++) {
            TinySites.write(root.resolve("away/labels/%04d.png".formatted(i)), 32, 32, (y, x) -> x < 16 ? 255 : 0);
        }
        Files.move(root.resolve("away"), data(WEST));

        finish(trainer);
        until(() -> Files.exists(model(WEST).resolve("README.txt")));

        assertThat(weights(model(WEST))).isEqualTo(weights(root.resolve("state/pilot/segmenter")));
        assertThat(runs(0, WEST)).contains("ADG-452");
        assertThat(runs(1, WEST, "approve", "pilot"))
                .containsSubsequence("cannot be approved, because", "Restore them", "a new run", "ADG-437");
    }

    private void aSiteWithRadiographsHasFineTunedAndScoredTheModel() {
        until(() -> Files.exists(model(EAST).resolve("README.txt")));

        assertThat(model(EAST).resolve("README.txt"))
                .content()
                .contains("sites have fine-tuned it", "Dice on this site's");
    }

    private void aTrainerWithoutARunNameWaitsForTheNextRun() {
        finish(work("segmenter", "segmenter", Map.of("asyndgan.run", "pilot")));
        assertThat(log.toString()).containsPattern("segmenter: .*pilot.*only repeats");

        // Without its state folder, a trainer learns from the brokers that the rounds are over.
        int before = log.length();
        work(
                "segmenter",
                "segmenter",
                Map.of("asyndgan.state", root.resolve("new").toString()));
        until(() -> log.indexOf("segmenter: Idle", before) > 0 || log.indexOf("segmenter: Opening", before) > 0);
        assertThat(log.substring(before)).contains("--run pilot").doesNotContain("segmenter: Opening");

        RunAdmin.open(stack.link("generator"), PILOT.with("name", "second"), List.of(WEST));
        untilLogged("segmenter: Opening [run=\"second\"]");
    }

    private void anApprovalWarnsOfAnOutstandingModel() {
        assertThat(approve(WEST, "second")).doesNotContain("final model");
        until(() -> new SiteStatus(staff(WEST).log()).of("second").state().equals("taking part"));

        RunAdmin.open(stack.link("generator"), PILOT.with("name", "third"), List.of(WEST));

        assertThat(approve(WEST, "third")).contains("final model of run second");
        // The second run has no data set, so the trainer does not stay with it.
        untilLogged("segmenter: Opening [run=\"third\"]");
    }

    private String approve(SiteId site, String run) {
        until(() ->
                staff(site).reviews().stream().anyMatch(review -> review.run().equals(run)));
        return runs(
                0, site, "approve", run, "--sha256=" + staff(site).review(run).sha256());
    }

    private String runs(int exitCode, SiteId site, String... words) {
        List<String> arguments = new ArrayList<>(List.of("runs"));
        arguments.addAll(List.of(words));
        arguments.addAll(List.of("--state=" + root.resolve("state"), "--name=" + site));
        var output = new StringWriter();
        int code = Asyndgan.commandLine("runs")
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments.toArray(String[]::new));
        assertThat(code).as("%s", output).isEqualTo(exitCode);
        return output.toString();
    }

    private SiteDecisions staff(SiteId site) {
        return new SiteDecisions(new AuditLog(root.resolve("state"), site.slug()));
    }

    private Path data(SiteId site) {
        return root.resolve("images").resolve(site.slug());
    }

    private Path model(SiteId site) {
        return ModelFiles.ofSite(root.resolve("state"), "pilot", site.slug());
    }

    private static FloatTensor weights(Path folder) throws IOException {
        return SegmentationTraining.weightsIn(NetworkFile.read(folder.resolve(ModelFiles.FINAL)), PILOT);
    }

    private static void convertToRadiographs(Path images) throws IOException {
        for (int i = 0; i < 20; i++) {
            Path picture = images.resolve("%04d.png".formatted(i));
            int[] pixels = ImageIO.read(picture.toFile()).getRaster().getPixels(0, 0, 32, 32, (int[]) null);
            DicomWriter.radiograph("patient" + i, 32, pixels).write(images.resolve("%04d.dcm".formatted(i)));
            Files.delete(picture);
        }
    }

    private void site(SiteId site, String approval) {

        Map<String, Object> settings = new HashMap<>();
        settings.put("asyndgan.site.data", data(site).toString());
        settings.put("asyndgan.site.accept", "all");
        settings.put("asyndgan.site.send-weights", true);
        settings.put("asyndgan.site-policy.approval", approval);
        work(site.slug(), "site", settings);
    }

    private CompletableFuture<Integer> work(String party, String kind, Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(Kit.settings(stack.kit(party)));
        settings.put("asyndgan.http.port", 0);
        settings.put("asyndgan.threads", 1);
        settings.put("asyndgan.state", root.resolve("state").toString());
        settings.putAll(own);
        var arguments = new WorkerArguments(settings, Map.of(), UnaryOperator.identity());
        var exit = CompletableFuture.supplyAsync(
                () -> Worker.runUntil(stop, kind, arguments), work -> new Thread(work, party).start());
        workers.add(exit);
        return exit;
    }

    private void finish(CompletableFuture<Integer> worker) {
        until(worker::isDone);
        assertThat(worker.join()).isZero();
    }

    private void untilLogged(String text) {
        until(() -> log.indexOf(text) >= 0);
    }

    private void until(Callable<Boolean> condition) {
        await().forever()
                .pollInterval(Duration.ofMillis(300))
                .failFast("a worker has failed", () -> workers.stream().anyMatch(worker -> worker.getNow(0) != 0))
                .until(condition);
    }
}
