package org.asyndgan.cli.centre;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.kafka.SharedStack;
import org.asyndgan.kafka.link.GeneratorLink;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.link.SiteRoundLink;
import org.asyndgan.kafka.link.TestRun;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runs.dataset.NnUNetIntegrity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The synthetic data set of a federation, from its broker to files. */
class DatasetCommandIT {

    @TempDir
    private Path folder;

    @Test
    @Tag("long")
    void exportsThePublishedDataSetAndDoesNotOverwriteIt() throws Exception {
        Path out = folder.resolve("synthetic");
        LocalStack stack = SharedStack.stack();
        String brokers = "--brokers=" + stack.broker().bootstrapServers();
        String registry = "--registry=" + stack.registry().url();
        LinkSettings link = LinkSettings.plain(
                stack.broker().bootstrapServers(), stack.registry().url());
        RunSettings run = RunSettings.DEFAULT.with("name", "tiny").with("image.size", 8);
        List<SiteId> sites = List.of(new SiteId("mercy"), new SiteId("st-mary"));
        RunAdmin.open(link, run, sites);
        String[] dataset = {"dataset", brokers, registry, "--out=" + out};

        assertThat(outputOf(dataset)).contains("has not published", "ADG-712");
        assertThat(out).doesNotExist();

        try (var generator = new GeneratorLink(link, run, sites)) {
            generator.publishSamples(samples(3));
        }
        assertThat(outputOf(dataset)).contains("has not published", "ADG-712");
        RunAdmin.finish(link, run);
        assertThat(outputOf(dataset))
                .contains("3 synthetic images of run ", " and their masks are in " + out, "nnUNetv2_train");
        assertThat(NnUNetIntegrity.verify(out)).hasSize(3);
        assertThat(out.resolve("README.md"))
                .content()
                .contains("run tiny", "400 steps", "of 2 sites", "seed 7", "Not evaluated at the centre");

        assertThat(outputOf(dataset)).contains("nothing was changed");

        RunSettings second = run.with("name", "second");
        RunAdmin.open(link, second, sites);
        try (var generator = new GeneratorLink(link, second, sites)) {
            generator.publishSamples(samples(3));
        }
        RunAdmin.finish(link, second);
        assertThat(outputOf(dataset)).contains("ADG-460", "run second");
    }

    @Test
    void doesNotAdviseNnUNetAfterAVerdictOfPoor() {
        LinkSettings link = TestRun.newFederation();
        RunSettings run = RunSettings.DEFAULT.with("image.size", 8);
        SiteId site = TestRun.MERCY;
        var joined = new FoldRecord.MemberChange(site, FoldRecord.Status.JOINED, 1, CopyCheckStatus.OFF, 1, false, 0);
        var low = new SiteScore(0.3, 0.8, false, List.of());
        RunAdmin.open(link, run, List.of(site));
        try (var generator = new GeneratorLink(link, run, List.of(site));
                var rounds = new SiteRoundLink(link, run, site)) {
            generator.commit(
                    new FoldRecord(
                            new GeneratorVersion(1, 0), List.of(), List.of(), List.of(joined), List.of(), Map.of(), 0),
                    List.of());
            generator.publishSamples(samples(3));
            rounds.send(new RoundReply(0, 0, Optional.of(low), Optional.empty()), () -> {});
        }
        RunAdmin.finish(link, run);

        String output = outputOf(
                "dataset",
                "--brokers=" + link.broker().bootstrapServers(),
                "--registry=" + link.registry().url(),
                "--federation=" + link.federation(),
                "--out=" + folder.resolve("synthetic"));

        assertThat(output).contains("is POOR", "3 synthetic images").doesNotContain("nnU");
    }

    private static List<SyntheticSample> samples(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new SyntheticSample(
                        new GeneratorVersion(1, 400),
                        "sample-" + i,
                        i,
                        count,
                        0,
                        LabelMap.of(8, 8, 2, Arrays.copyOf(new byte[] {0, 1, 0, 1}, 64)),
                        FloatTensor.of(Arrays.copyOf(new float[] {-1, 1, -1, 1}, 64), 1, 8, 8),
                        new SampleOrigin(
                                7,
                                Collections.nCopies(2, new SiteShare(0.5, 0.25, 0.25, 0.5)),
                                0,
                                0,
                                List.of(),
                                0,
                                MaskComparison.NONE,
                                /* denoisers= */ 0,
                                List.of()),
                        FieldOfView.whole(8, 8)))
                .toList();
    }

    private static String outputOf(String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output, true);
        Asyndgan.commandLine().setOut(out).setErr(out).execute(arguments);
        return output.toString();
    }
}
