package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.imaging.volume.DicomExamples.MODALITY;
import static org.asyndgan.imaging.volume.DicomExamples.TRACERS;
import static org.asyndgan.imaging.volume.DicomExamples.enhanced;
import static org.asyndgan.imaging.volume.DicomExamples.frame;
import static org.asyndgan.imaging.volume.DicomExamples.pet;
import static org.asyndgan.imaging.volume.DicomExamples.tracer;
import static org.asyndgan.imaging.volume.DicomWriter.item;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.asyndgan.imaging.scan.DicomUnits;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.scan.ScanFiles;
import org.asyndgan.imaging.scan.ScanReading;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The slices store 0, 1250 and 3125, which {@link DicomExamples#pet} makes an SUV of 0, 1 and 2.5. */
class SuvTest {

    private static final int SERIES_DATE = 0x00080021;
    private static final int SERIES_TIME = 0x00080031;
    private static final int ACQUISITION_TIME = 0x00080032;
    private static final int WEIGHT = 0x00101030;
    private static final int INJECTION_TIME = 0x00181072;
    private static final int DOSE = 0x00181074;
    private static final int HALF_LIFE = 0x00181075;
    private static final int INJECTION_DATE_TIME = 0x00181078;
    private static final int CORRECTIONS = 0x00280051;
    private static final int UNITS = 0x00541001;
    private static final int DECAY_CORRECTION = 0x00541102;

    @TempDir
    private Path folder;

    static Stream<Named<UnaryOperator<DicomWriter>>> headersOfOneUptake() {
        return Stream.of(
                Named.of("Bq/ml", file -> file.text(CORRECTIONS, "CS", "DECY\\ATTN\\SCAT")),
                Named.of(
                        "corrected to the injection",
                        file -> file.text(DECAY_CORRECTION, "CS", "ADMIN").text(WEIGHT, "DS", "160")),
                Named.of("dose in MBq", file -> file.sequence(TRACERS, tracer().text(DOSE, "DS", "200"))),
                Named.of(
                        "SUV",
                        file -> file.text(UNITS, "CS", "GML").rescale(0.0008, 0).without(WEIGHT, TRACERS)),
                Named.of(
                        "counts with a factor to SUV",
                        file -> counts(file).text(0x70531000, "DS", "0.0008").without(WEIGHT)),
                Named.of(
                        "counts with a factor to Bq/ml",
                        file -> counts(file)
                                .rescale(0.25, 0)
                                .text(0x70531000, "DS", "0")
                                .text(0x70531009, "DS", "4")),
                Named.of(
                        "midnight",
                        file -> file.text(SERIES_TIME, "TM", "0030")
                                .sequence(TRACERS, tracer().text(INJECTION_TIME, "TM", "233000.00"))),
                Named.of(
                        "a shifted date",
                        file -> file.text(SERIES_DATE, "DA", "19990101")
                                .sequence(TRACERS, tracer().text(INJECTION_DATE_TIME, "DT", "20240229090000+0100"))),
                Named.of(
                        "three days",
                        file -> file.text(SERIES_DATE, "DA", "20240302")
                                .sequence(
                                        TRACERS,
                                        tracer().text(HALF_LIFE, "DS", "259200")
                                                .text(INJECTION_DATE_TIME, "DT", "20240228100000"))),
                Named.of("a later bed position", file -> file.text(ACQUISITION_TIME, "TM", "101500")),
                Named.of(
                        "processed later by GE, without private elements",
                        file -> processed(file, "101500")
                                .text(0x00080070, "LO", "GE MEDICAL SYSTEMS")
                                .text(0x00181242, "IS", "300000")
                                .text(0x00541300, "DS", "900000")),
                Named.of("processed later", file -> processed(file, "100000")),
                Named.of(
                        "processed later by GE",
                        file -> processed(file, "101500")
                                .text(0x00090010, "LO", "GEMS_PETD_01")
                                .text(0x0009100d, "DT", "20240229100000")),
                // In a frame of one half-life, the activity has its mean after -log2(1 / (2 ln 2)) = 0.4712336
                // half-lives, or 1,696.441 s.
                Named.of(
                        "processed later, with the frame's times",
                        file -> processed(file, "101500")
                                .text(0x00181242, "IS", "3600000")
                                .text(0x00541300, "DS", "2596441")));
    }

    private static DicomWriter counts(DicomWriter file) {
        return file.text(UNITS, "CS", "CNTS").text(0x70530010, "LO", "Philips PET Private Group");
    }

    private static DicomWriter processed(DicomWriter file, String acquisition) {
        return file.text(SERIES_TIME, "TM", "150000").text(ACQUISITION_TIME, "TM", acquisition);
    }

    @ParameterizedTest
    @MethodSource("headersOfOneUptake")
    void becomesSuv(UnaryOperator<DicomWriter> header) throws IOException {
        write(header);

        assertThat(values(read(), 0)).containsExactly(new float[] {0, 1, 2.5f}, within(1e-4f));
    }

    @Test
    void eachSliceHasItsOwnSlopeAndTheEarliestOneTellsTheStart() throws IOException {
        processed(pet(1, 0, 625, 1250), "101000").rescale(2, 0).write(folder.resolve("1"));
        processed(pet(2, 0, 625, 1250), "100000").rescale(10, 0).write(folder.resolve("2"));

        assertThat(values(read(), 0)).containsExactly(new float[] {0, 1, 2}, within(1e-4f));
        assertThat(values(read(), 1)).containsExactly(new float[] {0, 5, 10}, within(1e-4f));
    }

    @Test
    void anEmptySliceMayHaveASlopeOfZero() throws IOException {
        pet(1, 0, 0).rescale(0, 0).write(folder.resolve("1"));
        pet(2, 0, 1250).write(folder.resolve("2"));

        assertThat(values(read(), 0)).containsExactly(0, 0);
    }

    @Test
    void enhancedPetIsConvertedByItsRealWorldValues() throws IOException {
        enhanced("PT", inBecquerels(frame(1), 125), inBecquerels(frame(2), 250))
                .text(WEIGHT, "DS", "80")
                .text(0x00189701, "DT", "20240229100000")
                .sequence(
                        TRACERS,
                        tracer().without(INJECTION_TIME)
                                .text(DOSE, "DS", "200")
                                .text(INJECTION_DATE_TIME, "DT", "20240229090000"))
                .write(folder.resolve("a"));

        assertThat(values(read(), 0)).containsExactly(new float[] {1, 1.1f}, within(1e-4f));
        assertThat(values(read(), 1)).containsExactly(new float[] {4, 4.2f}, within(1e-4f));
    }

    private static DicomWriter inBecquerels(DicomWriter frame, double slope) {
        return frame.sequence(
                0x00409096,
                item().sequence(0x004008ea, item().text(0x00080100, "SH", "Bq/ml"))
                        .real(0x00409224, 0)
                        .real(0x00409225, slope));
    }

    static Stream<Named<UnaryOperator<DicomWriter>>> faultsByTheirMessage() {
        return Stream.of(
                Named.of("PatientWeight (0010,1030) is missing", file -> file.without(WEIGHT)),
                Named.of("PatientWeight (0010,1030) is missing", file -> file.text(WEIGHT, "DS", "0")),
                Named.of("too high to be in kg", file -> file.text(WEIGHT, "DS", "80000")),
                Named.of("RadiopharmaceuticalInformationSequence (0054,0016)", file -> file.without(TRACERS)),
                Named.of("RadionuclideTotalDose (0018,1074)", file -> file.sequence(TRACERS, tracer().without(DOSE))),
                Named.of(
                        "RadionuclideHalfLife (0018,1075)",
                        file -> file.sequence(TRACERS, tracer().without(HALF_LIFE))),
                Named.of(
                        "RadiopharmaceuticalStartTime (0018,1072) is missing",
                        file -> file.sequence(TRACERS, tracer().without(INJECTION_TIME))),
                Named.of("is after the scan", file -> file.text(SERIES_TIME, "TM", "080000")),
                Named.of(
                        "RadiopharmaceuticalStartDateTime (0018,1078)",
                        file -> file.sequence(TRACERS, tracer().text(HALF_LIFE, "DS", "259200"))),
                Named.of("SeriesTime (0008,0031)", file -> file.without(SERIES_TIME)),
                Named.of("Units (0054,1001) is missing", file -> file.without(UNITS)),
                Named.of(
                        "ActualFrameDuration (0018,1242)",
                        file -> processed(file, "101500").text(0x00541300, "DS", "900000")),
                Named.of("are PROPCNTS", file -> file.text(UNITS, "CS", "PROPCNTS")),
                Named.of("is LBM", file -> file.text(UNITS, "CS", "GML").text(0x00541006, "CS", "LBM")),
                Named.of("(7053,1000)", SuvTest::counts),
                Named.of("DecayCorrection (0054,1102) is missing", file -> file.without(DECAY_CORRECTION)),
                Named.of("is NONE", file -> file.text(DECAY_CORRECTION, "CS", "NONE")),
                Named.of("not corrected for attenuation", file -> file.text(CORRECTIONS, "CS", "DECY")));
    }

    @TestFactory
    Stream<DynamicTest> namesWhatPreventsTheConversion() {
        return faultsByTheirMessage()
                .map(fault -> DynamicTest.dynamicTest(fault.getName(), () -> {
                    write(fault.getPayload());

                    assertThatThrownBy(this::read).hasMessageContainingAll("SUV", fault.getName(), "ADG-206");
                }));
    }

    @Test
    void slicesOfDifferentDosesAreRefused() throws IOException {
        write(file -> file);
        pet(2, 0, 1, 2).sequence(TRACERS, tracer().text(DOSE, "DS", "300")).write(folder.resolve("2"));

        assertThatThrownBy(this::read).hasMessageContainingAll("slices of its series differ", "ADG-206");
    }

    @Test
    void petGetsAFixedRangeWhateverItsName() throws IOException {
        write(file -> file);

        assertThat(read().suggestedChannels()).containsExactly(Modality.parse("PET:fixed:0..3"));
        assertThat(Scan.read(files(Map.of(0, "tracer")), Plane.NONE).suggestedChannels())
                .containsExactly(Modality.parse("tracer:fixed:0..3"));
    }

    @Test
    void aRunThatIgnoresTheHeaderKeepsBecquerelsAndNeedsNoWeight() throws IOException {
        write(file -> file.without(WEIGHT));

        Scan scan = Scan.read(files(Map.of()), new ScanReading(Plane.NONE, DicomUnits.IGNORED));

        assertThat(values(scan, 0)).containsExactly(0, 1250, 3125);
        assertThat(scan.suggestedChannels()).containsExactly(Modality.parse("channel0:percentile"));
    }

    @ParameterizedTest
    @CsvSource({
        "CT, -100, CT:-160..240",
        "MR, -1000, channel0:percentile",
        "OT, -1000, CT:-160..240",
        "OT, -100, channel0:percentile"
    })
    void theHeaderDecidesWhetherAScanIsCt(String modality, int lowest, String channel) throws IOException {
        new DicomWriter(1, 3, lowest, 0, 50).text(MODALITY, "CS", modality).write(folder.resolve("1"));

        assertThat(read().suggestedChannels()).containsExactly(Modality.parse(channel));
    }

    private void write(UnaryOperator<DicomWriter> header) throws IOException {
        header.apply(pet(1, 0, 1250, 3125)).write(folder.resolve("1"));
    }

    private ScanFiles files(Map<Integer, String> channels) {
        return new ScanFiles("case", new TreeMap<>(Map.of(0, folder)), channels);
    }

    private Scan read() {
        return Scan.read(files(Map.of()), Plane.NONE);
    }

    private static float[] values(Scan scan, int z) {
        return scan.volume().orElseThrow().channels().getFirst()[z];
    }
}
