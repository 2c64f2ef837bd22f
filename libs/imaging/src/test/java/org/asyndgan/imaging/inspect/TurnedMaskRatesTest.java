package org.asyndgan.imaging.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.inspect.MaskFit.Evidence;
import org.asyndgan.imaging.labels.LabelReader;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.volume.Plane;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Counts the warnings about real masks, as they are and turned. docs/experiments.md publishes these rates.
 *
 * <p>The masks are transposed, flipped along each axis, and rotated by 90 and 180 degrees, wherever that keeps their size.
 */
@Tag("long")
@EnabledIfSystemProperty(named = TurnedMaskRatesTest.DATA, matches = ".+", disabledReason = "needs the real data sets")
class TurnedMaskRatesTest {

    static final String DATA = "org.asyndgan.data";

    /** The turns that repair the planted errors. */
    private static final List<Turn> TURNS = List.of(
            new Turn(List.of(1, 0, 2), 0),
            new Turn(List.of(1, 0, 2), 1),
            new Turn(List.of(0, 1, 2), 1),
            new Turn(List.of(0, 1, 2), 2),
            new Turn(List.of(0, 1, 2), 3),
            new Turn(List.of(0, 1, 2), 4));

    private final IntSummaryStatistics falseAlarms = new IntSummaryStatistics();
    private final IntSummaryStatistics missedSites = new IntSummaryStatistics();
    private final IntSummaryStatistics missedMasks = new IntSummaryStatistics();
    private final IntSummaryStatistics wrongAdvice = new IntSummaryStatistics();

    @ParameterizedTest
    @CsvSource({
        "brain_lgg, 0/5 0/25 260/6860 0/6600",
        "brats2018_4ch, 0/3 0/18 0/264 0/264",
        "heart_mr, 0/3 0/18 67/570 0/503",
        "hippocampus_mr, 0/3 0/12 172/180 0/8",
        "head_neck, 0/3 0/18 93/480 0/387",
        "sarcoma_ct, 0/3 12/18 300/306 0/6",
        "nuclei_dsb2018, 0/5 0/21 3/2791 0/2788",
        "nuclei_multiorgan, 0/7 0/35 0/150 0/150",
        "demo, 0/4 0/20 9/930 0/921"
    })
    void findsTurnedMasksWithoutFalseAlarms(String dataset, String rates) {
        Path data =
                dataset.equals("demo") ? Path.of("../../samples/nuclei") : Path.of(System.getProperty(DATA), dataset);

        assumeTrue(Files.isDirectory(data), "needs " + data);

        DatasetFolder.open(data).sites().forEach(this::plantAll);

        assertThat(Stream.of(falseAlarms, missedSites, missedMasks, wrongAdvice)
                        .map(count -> count.getSum() + "/" + count.getCount())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(rates);
    }

    private void plantAll(SiteFolder site) {
        LabelReader reader = site.labelReader();
        var correct = new TurnedMasks();
        Map<Turn, TurnedMasks> faulty = new HashMap<>();
        for (CaseFiles file : site.cases()) {
            LoadedCase loaded = LoadedCase.read(site, file, reader, Plane.NONE);
            MaskFit own = MaskFit.of(loaded);
            correct.add(file, own);
            Scan scan = loaded.scan();
            int[] size = {scan.width(), scan.height(), scan.slices()};
            for (Turn turn : TURNS) {
                if (own.evidence() != Evidence.NO_OUTLINE && Turn.keeping(size).contains(turn)) {
                    MaskFit fit = MaskFit.of(planted(loaded, turn, size));
                    faulty.computeIfAbsent(turn, _ -> new TurnedMasks()).add(file, fit);
                    var alone = new TurnedMasks();
                    alone.add(file, fit);
                    boolean isNamed = !alone.warnings(site).isEmpty();
                    missedMasks.accept(isNamed ? 0 : 1);
                    if (isNamed) {
                        wrongAdvice.accept(fit.turn().equals(turn.in(MaskFit.axesOf(loaded))) ? 0 : 1);
                    }
                }
            }
        }
        falseAlarms.accept(correct.warnings(site).isEmpty() ? 0 : 1);
        faulty.values().forEach(masks -> missedSites.accept(masks.warnings(site).isEmpty() ? 1 : 0));
    }

    private static LoadedCase planted(LoadedCase loaded, Turn repair, int[] size) {
        RawImage label = loaded.label();
        int[] from = new int[3];
        RawImage turned = RawImage.grey(label.height(), label.width(), label.bits(), p -> {
            from[0] = p % size[0];
            from[1] = p / size[0] % size[1];
            from[2] = p / size[0] / size[1];
            int position = 0;
            for (int n = 2; n >= 0; n--) {
                int index = from[repair.sources().get(n)];
                position = position * size[n] + (repair.reverses(n) ? size[n] - 1 - index : index);
            }
            return label.at(position);
        });
        return new LoadedCase(
                loaded.file(),
                loaded.scan(),
                turned,
                loaded.storedValues(),
                loaded.ignored(),
                loaded.hosts(),
                List.of(),
                false,
                false,
                false);
    }
}
