package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.denoiser.Checkpoints;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DraftSlice;
import org.asyndgan.discriminator.algorithm.denoiser.PatientSplit;
import org.asyndgan.discriminator.algorithm.denoiser.SliceDenoiser;
import org.asyndgan.discriminator.algorithm.denoiser.SliceKind;
import org.asyndgan.discriminator.algorithm.denoiser.StyleCheck;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunPlanner;
import org.asyndgan.runs.report.ContactSheet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Trains denoisers on real data, and counts the style check's errors at their checkpoints. docs/experiments.md publishes
 * these rates.
 *
 * <p>The checkpoints are model-labelled as wrong or usable, from their generated images. Doubtful ones are left out. The
 * images are written to target/style, so that the labels can be reviewed when the training changes. A training's random
 * numbers follow the text of the run file, so the limits allow for one more error of each kind than is published.
 */
@Tag("long")
@Timeout(value = 2, unit = TimeUnit.HOURS)
@EnabledIfSystemProperty(named = ConventionRatesTest.DATA, matches = ".+", disabledReason = "needs the real data sets")
class StyleRatesTest {

    private static final int SHOWN_SLICES = 8;

    private final List<String> wrong = new ArrayList<>();
    private final List<String> usable = new ArrayList<>();
    private final List<String> passed = new ArrayList<>();

    @Test
    void passesTheUsableDenoisersAndFewWrongOnes() {
        measure(plan("bladders", "centre1", 12), Set.of(12L, 25L, 50L, 100L, 175L), Set.of());
        // The images of step 600 are doubtful, but a U-Net learns as much from them as from those of 89 patients.
        measure(plan("bladders", "centre1", 24), Set.of(12L, 25L, 50L, 100L), Set.of(600L));
        measure(plan("bladders", "centre4", 21), Set.of(12L, 25L, 50L, 100L, 200L), Set.of());
        measure(plan("heart_mr", "dijon", 11), Set.of(12L), Set.of(50L, 100L));
        measure(plan("hippocampus_mr", "1", 10), Set.of(12L, 25L), Set.of(200L));
        measure(plan("brain_lgg", "cs", 13), Set.of(12L), Set.of(50L, 100L));
        measure(plan("head_neck", "small", 13), Set.of(12L, 25L), Set.of());
        measure(demo("cytology"), Set.of(), Set.of(25L, 50L));
        measure(demo("fluorescence-a"), Set.of(), Set.of(12L, 25L, 50L));
        measure(demo("fluorescence-b"), Set.of(), Set.of(25L, 50L));
        measure(demo("tissue"), Set.of(), Set.of(12L, 25L, 50L));
        measure(plan("heart_mr", "cine", 18), Set.of(12L), Set.of(25L, 50L));
        measure(plan("brain_lgg", "fg", 12), Set.of(12L), Set.of(100L));
        measure(plan("hippocampus_mr", "2", 10), Set.of(12L, 25L), Set.of());
        measure(plan("heart_mr", "lge", 18), Set.of(12L), Set.of(50L, 175L));
        measure(plan("brats2018_4ch", "tcia", 10), Set.of(12L, 25L), Set.of(300L));
        measure(plan("sarcoma_ct", "part_a", 14), Set.of(12L, 25L), Set.of());

        requireErrorsAtMost(5, 1);
    }

    private void requireErrorsAtMost(int wrongPassed, int usableFailed) {
        List<String> missed = wrong.stream().filter(passed::contains).toList();
        List<String> stopped =
                usable.stream().filter(name -> !passed.contains(name)).toList();
        IO.println("Wrong denoisers that pass: " + missed.size() + " of " + wrong.size() + " " + missed);
        IO.println("Usable denoisers that fail: " + stopped.size() + " of " + usable.size() + " " + stopped);

        assertThat(missed).hasSizeLessThanOrEqualTo(wrongPassed);
        assertThat(stopped).hasSizeLessThanOrEqualTo(usableFailed);
    }

    private void measure(DenoiserPlan plan, Set<Long> wrongSteps, Set<Long> usableSteps) {
        PatientSplit split = plan.split();
        Set<Long> steps =
                Stream.concat(wrongSteps.stream(), usableSteps.stream()).collect(Collectors.toSet());
        Checkpoints.visit(plan, steps, (denoiser, step) -> {
            String name = plan.masks().site().slug() + "-" + split.patients() + "-patients-step-" + step;
            StyleCheck check = StyleCheck.of(split, denoiser);
            (wrongSteps.contains(step) ? wrong : usable).add(name);
            if (check.passes(step)) {
                passed.add(name);
            }
            IO.println(name + ": " + check);
            writeImages(Path.of("target", "style", name + ".png"), plan.run(), denoiser);
        });
    }

    /** Writes some real slices above the images that are generated for their masks. */
    private static void writeImages(Path file, RunSettings run, SliceDenoiser denoiser) {
        var random = new SplittableRandom(1);
        List<DraftSlice> slices =
                SliceKind.LABELLED.among(denoiser.slices(), denoiser.slices().ids(), SHOWN_SLICES);
        var images = denoiser.generate(
                slices,
                NoiseSchedule.DEFAULT,
                new RunNetworks(run).guidance(),
                shape -> Diffusion.noise(random, shape));
        List<TrainingSample> real = slices.stream().map(DraftSlice::sample).toList();
        List<TrainingSample> generated = IntStream.range(0, real.size())
                .mapToObj(i -> real.get(i).withImage(images.get(i)))
                .toList();
        try {
            ContactSheet.write(file, List.of(real, generated), 2, run);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Plans a default run for a site's first training patients. */
    private static DenoiserPlan plan(String dataset, String siteSuffix, int patients) {
        Path root = Path.of(System.getProperty(ConventionRatesTest.DATA), dataset);
        // The gliomas' label 128 is the head.
        List<String> labelMap = dataset.equals("brain_lgg") ? List.of("128=0") : List.of();
        SiteFolder all = site(DatasetFolder.open(root).with(LabelMapping.parse(labelMap)), siteSuffix);
        List<CaseFiles> cases = all.cases(Split.TRAIN);
        List<String> chosen =
                cases.stream().map(CaseFiles::group).distinct().limit(patients).toList();
        SiteFolder site = all.withCases(
                cases.stream().filter(one -> chosen.contains(one.group())).toList());
        return plan(Preset.DEFAULT, new DatasetFolder(root, List.of(site)), site);
    }

    private static DenoiserPlan demo(String site) {
        DatasetFolder folder = DatasetFolder.open(Path.of("../../samples/nuclei"));
        return plan(Preset.QUICK, folder, site(folder, site));
    }

    private static SiteFolder site(DatasetFolder folder, String suffix) {
        return folder.sites().stream()
                .filter(site -> site.name().endsWith(suffix))
                .findFirst()
                .orElseThrow();
    }

    private static DenoiserPlan plan(Preset preset, DatasetFolder folder, SiteFolder site) {
        RunSettings run =
                new RunPlanner(preset, Map.of()).plan(DatasetSummary.of(folder).profile());
        byte[] secret = SimulatedSecret.of(run.seed(), new SiteId(site.name()));
        SiteDataset images =
                Preparation.of(site, run.classTable(), run.dataset()).onHeap();
        return LocalSite.denoiserPlan(run, SharedMasks.of(run, images, secret), secret);
    }
}
