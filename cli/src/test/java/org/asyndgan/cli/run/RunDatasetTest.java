package org.asyndgan.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.runs.dataset.TestSamples.ORIGIN;
import static org.asyndgan.runs.dataset.TestSamples.PICTURES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.cli.TinyTraining;
import org.asyndgan.runs.dataset.DatasetCopies;
import org.asyndgan.runs.dataset.TestSamples;
import org.asyndgan.runs.plan.LocalSettings;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.Scoring;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDatasetTest {

    @TempDir
    private Path runs;

    private RunFolder run;
    private RunDataset dataset;
    private SampleFile samples;
    private Path shareable;
    private Path withheld;

    @BeforeEach
    void createsARunWithSamples() {
        run = RunFolder.create(runs, "nuclei");
        run.keep(PICTURES, new LocalSettings("data", List.of(), Scoring.SYNTHETIC_ONLY, Map.of()));
        dataset = new RunDataset(run);
        samples = TestSamples.file(runs, PICTURES, 2, ORIGIN);
        shareable = run.path().resolve("synthetic");
        withheld = run.path().resolve("withheld");
    }

    @AfterEach
    void closesTheSamples() {
        samples.close();
    }

    @Test
    void appearsOnlyOnceTheCheckHasPassed() {
        dataset.write(samples);
        assertThat(shareable).doesNotExist();

        // A kill and --resume.
        dataset.withholdUnlessPassed();
        dataset.write(samples);
        assertThat(shareable).doesNotExist();

        dataset.conclude(samples, new DatasetCopies(2, 0, Set.of(), run.copies()));
        assertThat(shareable.resolve("README.md")).content().contains("no copy was found");
        assertThat(withheld).doesNotExist();
    }

    @Test
    void staysWithheldIfItHasACopy() throws IOException {
        dataset.write(samples);

        dataset.conclude(samples, new DatasetCopies(2, 1, Set.of(), Files.createDirectory(run.copies())));

        assertThat(shareable).doesNotExist();
        assertThat(withheld.resolve("README.md")).content().contains("1 of them is a near copy");
        assertThatThrownBy(dataset::requireShareable).hasMessageContainingAll(withheld.toString(), "ADG-450");
    }

    @Test
    void anUncheckedOneIsWithdrawnEvenIfResumingFails() throws IOException {
        TestSamples.export(run.path(), PICTURES, 2);
        Path part = Files.createDirectories(run.path().resolve("synthetic.part/imagesTr"));

        TinyTraining.refused("train", "--resume", "--run=nuclei", "--runs=" + runs, "--data=other");

        assertThat(shareable).doesNotExist();
        assertThat(part.getParent()).doesNotExist();
        assertThat(withheld.resolve("imagesTr/synthetic_00002_0000.png")).exists();
    }

    @Test
    void thatOfAFinishedRunWithoutCopiesStays() {
        TestSamples.export(run.path(), PICTURES, 2);
        run.write("report.html", "");

        dataset.withholdUnlessPassed();

        assertThat(shareable.resolve("dataset.json")).exists();
    }
}
