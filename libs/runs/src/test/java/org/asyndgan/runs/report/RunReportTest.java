package org.asyndgan.runs.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.runs.report.Reports.MERCY;
import static org.asyndgan.runs.report.Reports.OTHER;
import static org.asyndgan.runs.report.Reports.OURS;
import static org.asyndgan.runs.report.Reports.POOLED;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.format.Json;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.SegmentationScore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class RunReportTest {

    @TempDir
    private Path folder;

    @Test
    void writesJsonWithEveryPromisedField() throws IOException {
        write(Reports.of(OURS, POOLED, MERCY, OTHER));

        JsonNode json = Json.MAPPER.readTree(folder.resolve("report.json").toFile());
        assertThat(json.get("run").asString()).isEqualTo("demo");
        assertThat(json.get("seed").asLong()).isEqualTo(7);
        assertThat(json.get("wallSeconds").asDouble()).isEqualTo(321.4);
        assertThat(json.at("/scores/0").propertyNames())
                .containsExactly("name", "trainedOn", "samples", "score", "sites");
        assertThat(json.at("/scores/0/score").propertyNames())
                .contains("patients", "dice", "sensitivity", "specificity", "classes");
        assertThat(json.at("/scores/0/score/classes/255/dice").asDouble()).isCloseTo(0.842, within(1e-12));
        assertThat(json.at("/utility/sites/0/ownPatients/syntheticMinusOwn/low").asDouble())
                .isCloseTo(0.031, within(1e-9));
        assertThat(folder.resolve("utility.csv")).content().contains("mercy,own,5,own,0.8110");
        assertThat(json.get("scores"))
                .extracting(uNet -> uNet.get("name").asString())
                .containsExactly("synthetic", "real-all", "own-mercy", "own-st-mary");
    }

    /** The page's existence marks the run as finished. */
    @Test
    void leavesNoPageIfWritingFails() throws IOException {
        Files.createDirectories(folder.resolve("report.html.new/in-the-way"));

        assertThatThrownBy(() -> write(Reports.of(OURS, POOLED, MERCY, OTHER)))
                .isInstanceOf(CodedException.class)
                .hasMessageStartingWith("The folder " + folder + " cannot be written: ")
                .hasMessageEndingWith(". Free space or fix its permissions, then start again. (ADG-624)");
        assertThat(folder.resolve("report.html")).doesNotExist();
    }

    @Test
    void warnsAgainstTrainingOnAPoorDataSet() throws IOException {
        var low = new SiteScore(0.3, 0.8, false, List.of());
        var poor = new RoundResult(Map.of("mercy", low), Map.of(), Map.of(), Map.of("mercy", 0), 0, false, List.of());

        assertThat(write(Reports.of(OURS))).content().doesNotContain("Do not train");
        assertThat(write(Reports.of(OURS).with(poor)))
                .content()
                .contains("is POOR", "Do not train on it alone")
                .doesNotContain("nnUNetv2_train");
    }

    @Test
    void writesASelfContainedPage() throws IOException {
        Path page = write(Reports.of(OURS, POOLED, MERCY, OTHER));

        String html = Files.readString(page);
        assertThat(html.replace("http://www.w3.org/", ""))
                .doesNotContain("http://", "https://", "<script", "@import", "{{");
        assertThat(html).contains("<p>pictures</p>", "0.842", "Dice on own patients");
    }

    @Test
    void answersTheHospitalsQuestionFirstAndThenComparesSyntheticWithRealImages() throws IOException {
        RunReport report = Reports.of(List.of("A class is <lost>."), OURS, POOLED, MERCY, OTHER)
                .withAlarms(List.of("A copy."));

        String html = Files.readString(write(report));

        String top = html.substring(html.indexOf("<h1>"), html.indexOf("<details>"));
        assertThat(top)
                .containsSubsequence(
                        "<p class=\"alarm\">A copy.</p>",
                        "<p class=\"alarm\">A class is &lt;lost&gt;.</p>",
                        "is better for 2 of 2 sites",
                        "0.842 / 0.811",
                        "This page shows real images and names patients. Do not publish",
                        "<p>predictions</p>",
                        "<p class=\"verdict\">A U-Net",
                        ">synthetic images</td><td data-column=\"Dice",
                        ">0.842",
                        ">all real images</td>",
                        ">0.880",
                        ">site mercy",
                        "<p>pictures</p>");
        assertThat(html).doesNotContain(">both</td>");
    }

    @Test
    void hasNothingInRedWithoutAnAlarm() throws IOException {
        assertThat(write(Reports.of(OURS))).content().doesNotContain("class=\"alarm\"");
    }

    @Test
    void showsEachClassIfThereAreSeveral() throws IOException {
        SegmentationScore none =
                new SegmentationScore(0, Double.NaN, Double.NaN, 1, Double.NaN, Optional.empty(), Map.of());
        UNetScore uNet = new UNetScore(
                TrainingSet.ASYNDGAN,
                96,
                Reports.score(0.5, Map.of("64", Reports.score(0.613, Map.of()), "255", none)),
                Map.of(),
                Map.of());

        String html = Files.readString(write(Reports.of(uNet)));
        assertThat(html).contains(">label 64</td>", ">0.613</td>", ">-</td>", "label 255 (in no test image)");

        html = Files.readString(write(Reports.of(OURS)));
        assertThat(html).doesNotContain("<th>class");
    }

    @Test
    void padsMarkdownColumns() {
        assertThat(new TextTable(List.of("a", "b"), List.of(List.of("wider", "1")))
                        .markdown()
                        .lines())
                .containsExactly("| a     | b   |", "| ---   | --- |", "| wider | 1   |");
    }

    private Path write(RunReport report) {
        report.writeTo(new RunFolder(folder), "<p>predictions</p>", "<p>pictures</p>");
        return folder.resolve("report.html");
    }
}
