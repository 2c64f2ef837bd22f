package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FolderTree;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.page.SiteView;
import org.asyndgan.discriminator.stage.Obstacle;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.imaging.layout.DatasetJson;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A site with two MR volumes of 32 x 32 x 4 voxels of 1 mm. */
class SiteImagesTest {

    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "image.size",
            32,
            "image.channels",
            List.of("T1"),
            "image.labels",
            List.of(0, 1),
            "image.plane",
            "AXIAL",
            "image.spacing",
            1.0,
            "image.body",
            true,
            "discriminator.width",
            2,
            "generator.siteCode",
            0));

    @TempDir
    Path folder;

    private List<String> accepted = List.of("all");

    @BeforeEach
    void writeSite() throws IOException {
        for (int i = 0; i < 2; i++) {
            int radius = 10 + 2 * i;
            write("images/doe-" + i + "_0000.nii", p -> distance(p) < radius ? 100 + p * radius % 97 : 0);
            write("labels/doe-" + i + ".nii", p -> distance(p) < radius - 7 ? 1 : 0);
        }
        Files.writeString(folder.resolve("data/manifest.csv"), "file,split\ndoe-0,train\ndoe-1,train\n");
        new DatasetJson(Map.of(0, "T1"), Map.of("background", List.of(0), "lesion", List.of(1)))
                .writeTo(folder.resolve("data"), 2, ".nii", List.of());
    }

    @Test
    void refusesARunWhoseClassesHaveAnotherScaleWithoutTellingTheCentreWhy() {
        accepted = List.of();
        RunSettings same = RUN.with("image.classProfiles", List.of("1: size=7~1 width=6~1 x=0.5~0 y=0.5~0"));
        RunSettings larger = RUN.with(Map.of(
                "image.spacing", 3.0, "image.classProfiles", List.of("1: size=21~3 width=18~3 x=0.5~0 y=0.5~0")));

        assertThat(read(same, 0).legend().values()).containsExactly(0, 1);
        var policy = new SitePolicy(
                new PolicyProperties(PolicyProperties.Approval.DANGEROUSLY_UNCHECKED, 1, List.of()),
                UnaryOperator.identity());
        Path state = folder.resolve("state");
        var reviewer = new RunReviewer(
                properties(),
                policy,
                new SiteDecisions(new AuditLog(state, "mercy")),
                new SiteView(),
                DiscriminatorWorker.cache(state, "mercy", "test"),
                new byte[16]);
        assertThat(reviewer.review(same)).isInstanceOf(Review.Offer.class);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger("org.asyndgan.discriminator");
        logger.addAppender(log);

        Review review = reviewer.review(larger);

        logger.detachAppender(log);
        assertThat(review)
                .isInstanceOfSatisfying(
                        Review.Refusal.class,
                        refusal -> assertThat(refusal.obstacle()).isEqualTo(Obstacle.CONVENTIONS));
        assertThat(review.message()).contains("1 of its conventions", "ADG-220").doesNotContain("small", "spacing");
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.contains("conventions") && line.endsWith("count=1"))
                .noneMatch(line -> line.contains("small") || line.contains("spacing"));
        assertThat(dryRun(larger, Map.of())).contains("times as small", "[spacing-units]");
    }

    @Test
    void saysOnlyInTheDryRunThatAClassKeepsToOneSide() throws IOException {
        var manifest = new StringBuilder("file,split\n");
        for (int i = 0; i < 6; i++) {
            int radius = 9 + i;
            write("images/doe-" + i + "_0000.nii", p -> distance(p) < radius ? 100 + p * radius % 97 : 0);
            write("labels/doe-" + i + ".nii", p -> distance(p) < radius && p % 32 < 12 ? 1 : 0);
            manifest.append("doe-" + i + ",train\n");
        }
        Files.writeString(folder.resolve("data/manifest.csv"), manifest);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger("org.asyndgan.discriminator");

        logger.addAppender(log);
        String text = dryRun(RUN.with("image.symmetry", "MIRROR"), Map.of("asyndgan.site.withhold-denoiser", true));
        logger.detachAppender(log);

        assertThat(text).contains("keeps to one side");
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.contains("conventions"))
                .noneMatch(line -> line.contains("one side"));
    }

    @Test
    void matchesItsNamesToTheRunsAndReportsItInTheDryRun() throws IOException {
        for (int i = 0; i < 2; i++) {
            Files.delete(folder.resolve("data/labels/doe-" + i + ".nii"));
            write("labels/doe-" + i + "/Lesion.nii", p -> distance(p) < 3 ? 1 : 0);
            write("labels/doe-" + i + "/couch.nii", p -> distance(p) > 20 ? 1 : 0);
            write("images/doe-" + i + "_0001.nii", p -> distance(p) < 10 ? 100 + p % 89 : 0);
        }
        new DatasetJson(Map.of(0, "T1w", 1, "ADC"), Map.of()).writeTo(folder.resolve("data"), 2, ".nii", List.of());

        String summary = dryRun(RUN.with("image.classNames", List.of("background", "lesion")), Map.of());

        assertThat(summary).contains("T1w is read as T1", "Lesion is read as lesion", "[ADC] are not used", "couch");
        assertThat(sharedClasses()).containsExactly(0, 1, 2);
    }

    @Test
    void declinesARunWithASiteCodeIfItLacksAChannel() {
        RunSettings run = RUN.with("image.channels", List.of("T1", "T2"));

        assertThat(read(run, 0).dataset().missingChannels()).containsExactly("T2");
        assertThat(logged(run.with("generator.siteCode", 2), 0)).hasMessageContainingAll("T2", "ADG-223");
        assertThat(read(RUN.with("generator.siteCode", 2), 0).dataset().trainSize())
                .isEqualTo(8);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.0001, 0.01, 0.12})
    void refusesASpacingThatMagnifiesItsVolumes(double spacing) {
        assertThat(logged(RUN.with("image.spacing", spacing), 0)).hasMessageContainingAll("--image-spacing", "ADG-503");
    }

    @Test
    void countsAVolumeBeforeItIsResampled() throws IOException {
        long network = new RunNetworks(RUN)
                .discriminator()
                .memory(RUN.batchSize(), 32, 32)
                .plus(DenoiserPlan.memory(RUN))
                .heapBytes();
        long held = Runtime.getRuntime().maxMemory() - network - 500_000;
        RunSettings fine = RUN.with("image.spacing", 0.125);

        // The images are on disk, so their scale costs heap only while a slice is resampled.
        assertThat(read(fine, 0).heapBytes()).isEqualTo(read(RUN, 0).heapBytes());
        // The second volume is never reached.
        Files.writeString(folder.resolve("data/images/doe-1_0000.nii"), "damaged");
        assertThat(logged(fine, held).code()).isEqualTo(ErrorCode.OUT_OF_MEMORY);
    }

    @Test
    void keepsWhatItDerivedUntilTheRunOrTheDataChanges() throws IOException {
        SiteImages images = read(RUN, 0);
        var prepared = new PreparedRun(images, images.shared(properties(), new byte[16]), CopyCheck.Mode.PAUSE);
        prepared.newCopyCheck();

        FolderTree.remove(folder.resolve("state"));
        assertThat(prepared.newCopyCheck()).as("needs no image").isPresent();
        assertThat(prepared.isValidFor(read(RUN, 0))).isTrue();
        assertThat(prepared.isValidFor(read(RUN.with("seed", 99), 0))).isFalse();
        write("images/doe-1_0000.nii", voxel -> voxel % 200);
        assertThat(prepared.isValidFor(read(RUN, 0))).isFalse();
    }

    @Test
    void countsItsMasksAsTheGeneratorDoes() {
        SharedMasks masks = read(RUN, 0).shared(properties(), new byte[16]);
        int bytes = masks.all().stream().mapToInt(SharedMask::packedBytes).sum();

        masks.requirePackedBytesAtMost(bytes);
        assertThatThrownBy(() -> masks.requirePackedBytesAtMost(bytes - 1))
                .hasMessageContainingAll("image.views", "ADG-432");
    }

    @Test
    void keepsFileNamesOutOfLoggedErrors() throws IOException {
        for (RunSettings run : List.of(
                RUN.with("image.channels", List.of("T2")),
                RUN.with("image.channels", List.of("T1:-160..240")),
                RUN.with("image.labels", List.of(0, 7)))) {
            assertThatThrownBy(() -> read(run, 0)).hasMessageContaining("doe-0");
            assertThat(logged(run, 0)).hasMessageContaining("ADG-2");
        }
        Files.writeString(folder.resolve("data/images/doe-1_0000.nii"), "damaged");
        assertThatThrownBy(() -> read(RUN, 0)).hasMessageContaining("doe-1");
        assertThat(logged(RUN, 0)).hasMessageContaining("ADG-206");
    }

    @Test
    void keepsClassesThatAreNamedAfterFilesOutOfLoggedErrors() throws IOException {
        accepted = List.of();
        nameTheClassAfterAFile();
        RunSettings run = RUN.with("image.classNames", List.of("background", "liver"));

        assertThatThrownBy(() -> read(run, 0)).hasMessageContainingAll("doe-lesion", "liver", "ADG-503");
        assertThat(logged(run, 0)).hasMessageContaining("ADG-503");
    }

    @Test
    void logsNoClassNameOrMeasurementIfTheRunIsTooCoarseForAClass() throws IOException {
        nameTheClassAfterAFile();
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger("org.asyndgan.discriminator");

        logger.addAppender(log);
        SiteImages images = read(RUN.with("image.spacing", 16.0), 0);
        logger.detachAppender(log);

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .noneMatch(line -> line.contains("doe-") || line.contains("spacing"))
                .anyMatch(line -> line.contains("conventions"));
        assertThat(images.differences().toString()).contains("doe-lesion", "narrower than one pixel");
    }

    private void nameTheClassAfterAFile() throws IOException {
        Files.delete(folder.resolve("data/dataset.json"));
        for (int i = 0; i < 2; i++) {
            Files.delete(folder.resolve("data/labels/doe-" + i + ".nii"));
            write("labels/doe-" + i + "/doe-lesion.nii", p -> distance(p) < 4 ? 1 : 0);
        }
    }

    @Test
    void aPersonWhoApprovesIsToldTheWorkTimeWhichIsNoTermOfTheApproval() {
        Path state = folder.resolve("state");
        var reviewer = new RunReviewer(
                properties(),
                new SitePolicy(
                        new PolicyProperties(PolicyProperties.Approval.MANUAL, 1, List.of()), UnaryOperator.identity()),
                new SiteDecisions(new AuditLog(state, "mercy")),
                new SiteView(),
                DiscriminatorWorker.cache(state, "mercy", "test"),
                new byte[16]);

        Review review = reviewer.review(RUN);

        String time = "(a few|about \\d+) (minutes|hours)";
        assertThat(review.message()).containsPattern("the site would compute for " + time);
        assertThat(DryRun.withoutWorkTime(review.message()))
                .contains("BODY MASK")
                .doesNotContainPattern(time);
        assertThat(review.terms().toString()).doesNotContainPattern(time);
    }

    @Test
    void theDryRunReportsThatBodyMasksLeaveTheSite() throws IOException {
        assertThat(dryRun(Map.of())).contains("BODY MASK", "--withhold-body").doesNotContain("doe-");
        assertThat(sharedClasses()).containsExactly(0, 1, 2);
    }

    @Test
    void sharesNoBodyPixelIfItWithholdsThem() throws IOException {
        String summary = dryRun(Map.of("asyndgan.site.withhold-body", true));

        assertThat(summary).contains("withholds").doesNotContain("BODY MASK");
        assertThat(sharedClasses()).containsExactly(0, 2);
    }

    private SiteImages read(RunSettings run, long heldBytes) {
        Path state = folder.resolve("state");
        return SiteImages.read(
                properties(),
                SiteImages.list(properties()),
                DiscriminatorWorker.cache(state, "mercy", "test"),
                run,
                heldBytes);
    }

    /** Returns the error of a refused run as the log and /health show it, after checking that it names no file. */
    private CodedException logged(RunSettings run, long heldBytes) {
        CodedException error = new FileNameFilter(folder.resolve("data"))
                .redactCoded(catchThrowableOfType(CodedException.class, () -> read(run, heldBytes)));
        assertThat(error).hasMessageNotContaining("doe-").hasNoCause();
        return error;
    }

    private SiteProperties properties() {
        return properties(false);
    }

    private SiteProperties properties(boolean withholdsBody) {
        return new SiteProperties(
                "mercy",
                folder.resolve("data").toString(),
                null,
                accepted,
                withholdsBody,
                false,
                false,
                false,
                false,
                CopyCheck.Mode.PAUSE);
    }

    private String dryRun(Map<String, Object> more) {
        return dryRun(RUN, more);
    }

    private String dryRun(RunSettings run, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("asyndgan.site.name", "mercy");
        settings.put("asyndgan.site.data", folder.resolve("data").toString());
        settings.put("asyndgan.site.accept", "all");
        settings.put("asyndgan.state", folder.resolve("state").toString());
        return DiscriminatorWorker.dryRun(
                new WorkerArguments(settings, Map.of(), defaults -> run.with("steps", 10)),
                folder.resolve("leaves"),
                (steps, maxSteps) -> {});
    }

    private Set<Integer> sharedClasses() throws IOException {
        Set<Integer> classes = new TreeSet<>();
        try (Stream<Path> masks = Files.list(folder.resolve("leaves/masks"))) {
            for (Path mask : masks.toList()) {
                Arrays.stream(ImageIO.read(mask.toFile()).getRaster().getPixels(0, 0, 32, 32, (int[]) null))
                        .forEach(classes::add);
            }
        }
        return classes;
    }

    private static double distance(int voxel) {
        return Math.hypot(voxel % 32 - 15.5, voxel / 32 % 32 - 15.5);
    }

    private void write(String name, IntUnaryOperator voxel) throws IOException {
        TinySites.writeVolume(folder.resolve("data").resolve(name), voxel);
    }
}
