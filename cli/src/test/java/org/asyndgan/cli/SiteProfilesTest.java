package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.cli.VolumesTest.refusal;
import static org.asyndgan.cli.VolumesTest.succeed;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntBinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.ProfileChecks;
import org.asyndgan.imaging.inspect.ProfileFile;
import org.asyndgan.imaging.inspect.ProfileTable;
import org.asyndgan.imaging.inspect.SiteProfile;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.DataSettings;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunPlanner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sites that disagree, from their files to {@code inspect} and {@code plan}. */
class SiteProfilesTest {

    private static final int SIDE = 32;

    // The values of air, the body and three organs.
    private static final List<Integer> CT = List.of(-1000, 20, 110, 70, 200);
    private static final List<Integer> MR = List.of(10, 400, 150, 900, 300);

    @TempDir
    private Path folder;

    @Test
    void printsSitesThatAgreeSideBySide() throws IOException {
        new Site().write("a", "b");

        // Class 1 is a square of 10 pixels of 10 mm, centred at (22, 16) of 32. 110 HU is 70 / 200 · 0.75 = 0.26.
        assertThat(inspect().replaceAll(" +", " "))
                .contains(
                        "Profile a b",
                        "field of view up to 320 mm 320 mm",
                        "class 1 6 patients 6 patients",
                        "size, width 100, 100 mm 100, 100 mm",
                        "from left, top 69, 50 % 69, 50 %",
                        "to 1 0.26 0.26")
                .doesNotContain("differs");
    }

    @ParameterizedTest
    @CsvSource({"a, b, c, 0213", "b, a, c, 0231", "c, a, b, 0132"})
    void namesTheSiteWithSwappedLabelsAndAMappingThatRepairsIt(String odd, String one, String other, String values)
            throws IOException {
        new Site().write(one, other);
        labelled(values).write(odd);

        String report = inspect();

        assertThat(report)
                .containsOnlyOnce("differs")
                .contains("Site " + odd + " differs from sites " + one + ", " + other, "--accept swapped-labels");
        assertThat(inspect(advice(report, "--label-map"))).doesNotContain("differs", "--accept");
    }

    @Test
    void namesBothOfTwoSitesAndKeepsMirroringOff() throws IOException {
        labelled("0120").write("a");
        labelled("0210").write("b");

        assertThat(inspect())
                .contains("no majority among sites a, b", "a:1=2,a:2=1", "b:1=2,b:2=1", "augmentation: none");
        assertThat(refusal(plan("a", "b"))).contains("ADG-220", "--accept swapped-labels");
        assertThat(folder.resolve("run.json")).doesNotExist();
        assertThat(planned("a", "b", "--accept=swapped-labels").image().symmetry())
                .isEqualTo(Augmentation.NONE);
    }

    @Test
    void planStopsAtAClassThatNoSiteCanTeach() throws IOException {
        new Site().write("a", "b");
        for (String site : List.of("a", "b")) {
            assertThat(inspect()).doesNotContain("rare-class");
            labelled("0120").writeCase(site, 0);
            labelled("0120").writeCase(site, 1);
        }

        assertThat(inspect()).contains("[rare-class]", "--label-map 3=0", "--preset paper");
        assertThat(refusal(plan("a", "b"))).contains("ADG-220", "--accept rare-class");
        assertThat(inspect("--label-map=3=0")).doesNotContain("rare-class");
        succeed(plan("a", "b", "--accept=rare-class"));
    }

    @Test
    void planStopsAtAnAbsentClassUntilTheSiteDeclaresIt() throws IOException {
        new Site().write("a");
        labelled("0103").write("b");

        String declaration = advice(refusal(plan("a", "b")), "--label-map");

        succeed(
                "plan",
                profile("a").toString(),
                profile("b", declaration).toString(),
                "--out=" + folder.resolve("run.json"));
        assertThat(folder.resolve("run.json")).content().contains("\"siteCode\" : 0");
    }

    @Test
    void adviceOnSwappedLabelsIncludesTheMappingInUse() throws IOException {
        new Site().write("a", "c");
        labelled("0517").write("b");
        String inUse = "--label-map=b:5=2,b:7=3";

        String rules = advice(inspect(inUse), "--label-map");

        assertThat(inspect(rules)).doesNotContain("differs", "--accept");
        assertThat(refusal(planOf(profile("a"), profile("b", inUse), profile("c"))))
                .contains(rules.replaceFirst("=", " "));
    }

    @Test
    void adviceOnDisjointValuesCoversAllClasses() throws IOException {
        new Site().write("a");
        labelled("0567").write("b");

        assertThat(inspect(advice(inspect(), "--label-map"))).doesNotContain("differs", "--accept");
    }

    @Test
    void planGivesTheRulesThatNumberStructuresAlike() throws IOException {
        Site site = new Site();
        site.structures = Map.of("liver", 2, "spleen", 3);
        site.write("a");
        site.structures = Map.of("Spleen", 3);
        site.write("b");

        String report = refusal(plan("a", "b"));
        assertThat(report).contains("[class-names]").doesNotContain("differs", "absent-class");
        String renumber = advice(report, "--label-map");
        String declare = advice(refusal(planOf(profile("a"), profile("b", renumber))), "--label-map");
        succeed(planOf(profile("a"), profile("b", renumber, declare)));

        assertThat(List.of(renumber, declare)).containsExactly("--label-map=b:1=2", "--label-map=b:1=unlabelled");
    }

    @Test
    void sitesWithOneOrganEachAreGivenDifferentValues() throws IOException {
        Site site = new Site();
        site.structures = Map.of("liver", 2);
        site.write("a");
        site.structures = Map.of("spleen", 3);
        site.write("b");

        assertThat(advice(refusal(plan("a", "b")), "--label-map")).isEqualTo("--label-map=b:1=2");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void planMixesTheBackgroundUnlessFivePatientsHaveAllClasses(int patients) throws IOException {
        new Site().write("a");
        labelled("0120").write("b");
        Files.writeString(
                data().resolve("a/manifest.csv"),
                IntStream.range(0, 6)
                        .mapToObj(i -> "\nperson" + i + "_0000.nii,train,p" + i % patients)
                        .collect(Collectors.joining("", "file,split,patient", "")));

        var sites = DatasetFolder.open(data()).with(LabelMapping.parse(List.of("b:3=unlabelled")));
        RunSettings run = DataSettings.apply(
                RunSettings.DEFAULT, Set.of(), DatasetSummary.of(sites).profile());

        assertThat(run.image().mixedBackground()).isEqualTo(patients < 5);
    }

    @ParameterizedTest
    @CsvSource({"20, 6000, 24000, '12000 MiB;'", "500, 150000, 50000, 25000 MiB. That is the default limit"})
    void planSaysIfItCutsTheDataSetOfLargeScans(int scans, int slices, int samples, String size) throws IOException {
        new Site().write("a");
        Path profile = profile("a");
        Files.writeString(
                profile,
                Files.readString(profile)
                        .replace("\"trainingCases\" : 6", "\"trainingCases\" : " + scans)
                        .replace("\"trainingImages\" : 12", "\"trainingImages\" : " + slices)
                        .replace("horterSide\" : 32", "horterSide\" : 512")
                        .replace("\"pixelSpacing\" : 10.0", "\"pixelSpacing\" : 0.625"));

        // A slice of 512 x 512 pixels has half a MiB with its mask.
        assertThat(succeed(planOf(profile)))
                .contains("about " + samples + " synthetic images for " + slices + " real ones, " + size);
    }

    @Test
    void planPrintsTheSizeOfASmallOrChosenDataSet() throws IOException {
        new Site().write("a", "b");

        assertThat(succeed(plan("a", "b"))).contains("about 96 synthetic images for 24 real ones");
        // 2 KiB each.
        assertThat(succeed(plan("a", "b", "--generator-samples=102400"))).contains("about 102400 ", "200 MiB");
    }

    @Test
    void planStopsAtAChannelInAnotherUnit() throws IOException {
        Site site = new Site();
        site.names = List.of("PET");
        site.channels = List.of(List.of(0, 1, 3, 2, 9));
        site.write("a");
        site.channels = List.of(List.of(0, 1000, 3000, 2000, 9000));
        site.write("b");

        assertThat(refusal(plan("a", "b"))).contains("PET (0 to 9)", "PET (0 to 9000)", "site a", "ADG-210");
    }

    @Test
    void tellsARenumberedClassFromAnAbsentOne() throws IOException {
        new Site().write("a", "b");
        labelled("0103").write("c");
        assertThat(inspect()).contains("absent").doesNotContain("differs");

        labelled("0102").write("c");
        assertThat(inspect()).containsOnlyOnce("differs").contains("--label-map c:2=3.");
    }

    @ParameterizedTest
    @CsvSource({
        "mirrored, flipped left to right",
        "upside down, flipped upside down",
        "centimetres, --accept spacing-units",
        "thick, [slice-spacing]",
        "wide, [field-of-view]",
        "contrast, intensity of class 2 is",
        "shrunk, size of class 1 is"
    })
    void namesTheCause(String fault, String cause) throws IOException {
        new Site().write("a", "c");
        Site odd = new Site();
        switch (fault) {
            case "mirrored" -> odd.anatomy = (x, y) -> tissue(SIDE - 1 - x, y);
            case "upside down" -> odd.anatomy = (x, y) -> tissue(x, SIDE - 1 - y);
            case "centimetres" -> odd.spacing = List.of(1, 1, 1);
            case "thick" -> odd.spacing = List.of(10, 10, 100);
            case "wide" -> odd.spacing = List.of(20, 20, 10);
            case "contrast" -> odd.channels = List.of(List.of(-1000, 20, 110, -120, 200));
            default -> odd.anatomy = (x, y) -> tissue(x, y) == 2 && Math.hypot(x - 22, y - 16) > 2 ? 1 : tissue(x, y);
        }
        odd.write("b");

        assertThat(inspect())
                .contains("Site b differs from sites a, c", cause)
                .doesNotContain("Site a differs", "swapped");
    }

    @Test
    void namesSwappedChannelsUntilTheirNamesAreCorrected() throws IOException {
        Site site = new Site();
        site.names = List.of("T1", "T2");
        site.channels = List.of(List.of(10, 300, 700, 400, 600), MR);
        site.write("a", "b");
        site.channels = List.of(MR, site.channels.get(0));
        site.write("c");

        assertThat(inspect()).containsOnlyOnce("differs").contains("Site c differs", "T1 looks like their T2");

        site.names = List.of("T2", "T1");
        site.write("c");
        assertThat(inspect()).doesNotContain("differs");
    }

    @ParameterizedTest
    @CsvSource({"a, b, true", "b, a, true", "a, b, false", "b, a, false"})
    void refusesCtThatIsNotInHounsfieldUnitsAtOneSite(String odd, String other, boolean isNamed) throws IOException {
        Site site = new Site();
        site.names = isNamed ? List.of("CT") : List.of();
        site.write(other);
        site.channels = List.of(CT.stream().map(value -> value + 1024).toList());
        site.write(odd);

        String report = refusal(inspecting(data()));

        assertThat(report).contains("ADG-210", "cases of site " + odd).doesNotContain("No problems");
        assertThat(refusal(plan("a", "b"))).contains("ADG-210", "cases of site " + odd);
        assertThat(inspect(advice(report, "--image-channels"))).contains("channels CT:percentile");
    }

    @Test
    @Tag("long")
    void namesAClassThatTheResolutionLosesAndASizeThatKeepsIt() throws IOException {
        var picture = new BufferedImage(512, 512, BufferedImage.TYPE_BYTE_GRAY);
        for (int p = 0; p < 99 * 99; p++) {
            picture.getRaster().setSample(p % 99, p / 99, 0, 1);
            picture.getRaster().setSample(300 + p % 3, 300 + p / 3 % 3, 0, 2);
        }
        for (int i = 0; i < 6; i++) {
            picture.getRaster().setSample(99, i, 0, 1);
            for (String kind : List.of("a/images", "a/labels")) {
                ImageIO.write(
                        picture,
                        "png",
                        Files.createDirectories(data().resolve(kind))
                                .resolve("p" + i + ".png")
                                .toFile());
            }
        }

        String report = inspect("--image-size=64");

        assertThat(inspect()).doesNotContain("lost-class");
        assertThat(report).containsOnlyOnce("[lost-class]").contains("class 2 is narrower");
        assertThat(firstMask(planned("a", "--image-size=64")).histogram()[2]).isOne();
        String finer = advice(report, "--image-size");
        assertThat(inspect(finer)).doesNotContain("lost-class");
        assertThat(firstMask(planned("a", finer)).histogram()[2]).isPositive();
        assertThat(planned("a").image())
                .extracting("sourceSize", "views", "body")
                .containsExactly(512, 1, false);
    }

    @Test
    void theRunDependsNeitherOnTheOrderNorOnTheNamesOfTheSites() throws IOException {
        List<List<String>> channels = List.of(List.of("T1", "T2"), List.of("t2", "t1"), List.of("T2"));
        Set<RunSettings> runs = new HashSet<>();
        for (String order : List.of("abc", "acb", "bac", "bca", "cab", "cba")) {
            folder = Files.createDirectory(folder.resolve(order));
            for (int s = 0; s < 3; s++) {
                Site site = new Site();
                site.names = channels.get(s);
                site.channels = Collections.nCopies(site.names.size(), MR);
                site.firstClass = List.of("Liver", "liver", "LIVER").get(s);
                site.spacing = List.of(9 + s, 9 + s, 5 + s);
                site.write(order.substring(s, s + 1));
            }
            runs.add(planned(order.substring(2), order.substring(0, 1), order.substring(1, 2)));
            runs.add(settings());
        }

        assertThat(runs)
                .singleElement()
                .extracting("image.spacing", "image.sliceSpacing", "image.body", "generator.siteCode")
                .containsExactly(10.0, 6.0, true, 0);
    }

    @Test
    void aProfileHasNoNamesAndNoMeasurementsOfTestCases() throws IOException {
        new Site().write("mercy");
        String profile = Files.readString(profile("mercy"));
        Site other = labelled("0321");
        other.spacing = List.of(3, 3, 3);
        other.writeCase("mercy", 99);
        Files.writeString(data().resolve("mercy/manifest.csv"), "\nperson99_0000.nii,test", StandardOpenOption.APPEND);

        assertThat(profile).contains("\"mean\" : 0.26").doesNotContain("mercy", "person");
        assertThat(profile("mercy")).hasContent(profile);
        assertThat(profile("mercy", "--withhold-statistics"))
                .content()
                .contains("width")
                .doesNotContain("0.26");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void aClassNeedsFivePatientsToBeInAProfile(int patients) throws IOException {
        labelled("0120").write("a");
        for (int i = 0; i < patients; i++) {
            new Site().writeCase("a", i);
        }

        SiteProfile read = ProfileFile.read(List.of(profile("a"))).sites().get("a");

        assertThat(read.labels()).contains(3);
        assertThat(read.classes().containsKey(3)).isEqualTo(patients == 5);
    }

    @Test
    void aSiteWithFourPatientsWritesNoProfile() throws IOException {
        new Site().write("a");
        Files.writeString(
                data().resolve("a/manifest.csv"),
                IntStream.range(0, 6)
                        .mapToObj(i -> "\nperson" + i + "_0000.nii,train,p" + i % 4)
                        .collect(Collectors.joining("", "file,split,patient", "")));

        assertThat(refusal(inspecting(data().resolve("a"), "--profile=" + folder.resolve("a.json"))))
                .contains("ADG-261", "5 training patients");
        assertThat(folder.resolve("a.json")).doesNotExist();
    }

    @Test
    void neitherProfileNorRunFileHasTheGeometryOrRangeOfOneScan() throws IOException {
        Site site = new Site();
        site.names = List.of("PET");
        site.write("a");
        List<Integer> pixels = List.of(10, 11, 12, 13, 15, 17);
        for (int i = 0; i < 6; i++) {
            site.spacing = List.of(pixels.get(i), pixels.get(i), 10);
            site.channels = List.of(List.of(0, 1, 3, 2, i == 0 ? 70 : 9));
            site.writeCase("a", i);
        }

        RunSettings run = planned("a");

        // The five spacings nearest to the median of 13 are 10 to 15, and the five largest have a mean of 13.6.
        assertThat(run.image().spacing())
                .isEqualTo(12.2)
                .isEqualTo(settings().image().spacing());
        // 13.6 · 32 mm is raised three times by a tenth, until the widest scan of 544 mm fits.
        assertThat(folder.resolve("a.json")).content().contains("\"fieldOfView\" : 579.2512");
        assertThat(run.image().size() * run.image().spacing()).isGreaterThanOrEqualTo(544);
        assertThat(run.image().sliceSpacing()).isEqualTo(10);
        // (70 + 4 · 9) / 5, rounded up to one digit.
        assertThat(run.image().channels()).containsExactly("PET:fixed:0..30");
    }

    @Test
    void aFileNameLeavesAsAClassNameOnlyIfItIsDeclaredOrFivePatientsHaveIt() throws IOException {
        Site site = new Site();
        site.structures = Map.of("liver", 2);
        site.write("a");
        site.structures = Map.of("liver", 2, "Meier_Anna_19610304_metastasis", 3);
        site.writeCase("a", 3);
        String[] profiling = inspecting(data().resolve("a"), "--profile=" + folder.resolve("a.json"));

        assertThat(refusal(profiling)).contains("ADG-261", "Meier_Anna", "dataset.json");
        assertThat(refusal(inspecting(data().resolve("a"), profiling[profiling.length - 1], "--label-map=2=0")))
                .contains("ADG-261");
        assertThat(folder.resolve("a.json")).doesNotExist();

        Files.writeString(
                data().resolve("a/dataset.json"),
                "{\"labels\": {\"background\": 0, \"liver\": 1, \"Meier_Anna_19610304_metastasis\": 0}}");
        assertThat(planned("a").image().classNames()).containsExactly("background", "liver");
        assertThat(folder.resolve("a.json")).content().doesNotContain("Meier");
    }

    @Test
    void aLocalRunRefusesARareFileNameAsAClassName() throws IOException {
        Site site = new Site();
        site.structures = Map.of("liver", 2);
        site.write("a");
        site.structures = Map.of("liver", 2, "Meier_Anna_19610304_metastasis", 3);
        site.writeCase("a", 3);
        site.writeCase("a", 6);
        Files.writeString(data().resolve("a/manifest.csv"), "\nperson6_0000.nii,test", StandardOpenOption.APPEND);

        assertThat(refusal("train", "--run=first", "--data=" + data(), "--runs=" + folder.resolve("runs")))
                .contains("ADG-261", "Meier_Anna");
    }

    @Test
    @Tag("long")
    void anyChangedValueOfAProfileIsRefusedOrHarmless() throws IOException {
        Site site = labelled("0100");
        site.names = List.of("CT");
        site.write("a", "b");
        List<Path> files = List.of(profile("a"), profile("b"));
        String json = Files.readString(files.get(0));
        Matcher value = Pattern.compile("\"[^\"]*\"|-?[\\d.]+").matcher(json);
        while (value.find()) {
            for (String hostile :
                    List.of("0", "-1", "1e-12", "1e12", "2147483647", "1e999", "null", "\"\\u001b[2J\"")) {
                Files.writeString(
                        files.get(0), json.substring(0, value.start()) + hostile + json.substring(value.end()));
                String output;
                try {
                    DataProfile data = ProfileFile.read(files);
                    output = ProfileTable.lines(data) + " " + ProfileChecks.withoutFiles(data);
                    RunSettings run = DataSettings.apply(RunSettings.DEFAULT, Set.of(), data);
                    output += ProfileChecks.lostClasses(data, run.dataset());
                    assertThat(run.image().size()).isBetween(16, 512);
                } catch (CodedException e) {
                    output = e.getMessage();
                    boolean isFormat = json.substring(0, value.start()).endsWith("\"format\" : ");
                    assertThat(output).contains("a.json", isFormat ? "ADG-512" : "ADG-229");
                }
                assertThat(output).doesNotContain("\033");
            }
        }
        for (String broken : List.of("", "null", "{}", "[".repeat(9999), json + "1", json + " ".repeat(1 << 18))) {
            Files.writeString(files.get(0), broken);
            assertThat(refusal("plan", files.get(0).toString())).contains("a.json", "ADG-229");
        }
        assertThat(refusal("plan", files.get(1).toString(), files.get(1).toString()))
                .contains("twice");
    }

    private RunSettings settings() {
        return new RunPlanner(Preset.DEFAULT, Map.of())
                .plan(DatasetSummary.of(DatasetFolder.open(data())).profile());
    }

    private LabelMap firstMask(RunSettings run) {
        return Preparation.of(SiteFolder.open(data().resolve("a")), run.classTable(), run.dataset())
                .onHeap()
                .sample(0, 0)
                .labels();
    }

    private static String advice(String report, String flag) {
        Matcher value = Pattern.compile(flag + " (\\S*\\w)").matcher(report);
        assertThat(value.find()).as(report).isTrue();
        return flag + "=" + value.group(1);
    }

    private Path data() {
        return folder.resolve("data");
    }

    private String inspect(String... flags) {
        return succeed(inspecting(data(), flags));
    }

    private String[] inspecting(Path data, String... flags) {
        boolean writesSheet = Stream.of(flags).noneMatch(flag -> flag.startsWith("--profile"));
        Stream<String> sheet = writesSheet ? Stream.of("--sheet=" + folder.resolve("sheet.png")) : Stream.of();
        // With real masks, no time is spent on trying new ones.
        return Stream.concat(
                        Stream.of("inspect", "--data=" + data, "--generator-real-masks"),
                        Stream.concat(sheet, Stream.of(flags)))
                .toArray(String[]::new);
    }

    private Path profile(String site, String... flags) {
        Path file = folder.resolve(site + ".json");
        succeed(inspecting(
                data().resolve(site),
                Stream.concat(Stream.of("--profile=" + file), Stream.of(flags)).toArray(String[]::new)));
        return file;
    }

    private String[] plan(String... sitesAndFlags) {
        return Stream.concat(
                        Stream.of("plan", "--out=" + folder.resolve("run.json")),
                        Stream.of(sitesAndFlags)
                                .map(one -> one.startsWith("--")
                                        ? one
                                        : profile(one).toString()))
                .toArray(String[]::new);
    }

    private String[] planOf(Path... profiles) {
        return Stream.concat(Stream.of(plan()), Stream.of(profiles).map(Path::toString))
                .toArray(String[]::new);
    }

    private RunSettings planned(String... sitesAndFlags) throws IOException {
        succeed(plan(sitesAndFlags));
        return RunSettings.fromJson(Files.readString(folder.resolve("run.json")));
    }

    private Site labelled(String values) {
        Site site = new Site();
        site.values = values;
        return site;
    }

    private static int tissue(int x, int y) {
        if (x >= 17 && x < 27 && y >= 11 && y < 21) {
            return 2;
        }
        if (x >= 5 && x < 11 && y >= 9 && y < 15) {
            return 3;
        }
        if (x >= 12 && x < 16 && y >= 23 && y < 27) {
            return 4;
        }
        return Math.hypot(x - 15.5, y - 15.5) < 15 ? 1 : 0;
    }

    /** Writes six training cases with three organs. */
    private final class Site {

        IntBinaryOperator anatomy = SiteProfilesTest::tissue;
        List<Integer> spacing = List.of(10, 10, 10);
        List<List<Integer>> channels = List.of(CT);
        List<String> names = List.of();
        String firstClass = "liver";

        /** The label values of the background and the organs, one digit each. */
        String values = "0123";

        /** The tissue of each structure, for labels with one file per structure. */
        Map<String, Integer> structures = Map.of();

        void write(String... sites) throws IOException {
            for (String site : sites) {
                for (int i = 0; i < 6; i++) {
                    writeCase(site, i);
                }
                Files.writeString(
                        data().resolve(site + "/manifest.csv"),
                        IntStream.range(0, 6)
                                .mapToObj(i -> "\nperson" + i + "_0000.nii,train")
                                .collect(Collectors.joining("", "file,split", "")));
                if (!names.isEmpty()) {
                    String list = IntStream.range(0, names.size())
                            .mapToObj(c -> "\"" + c + "\": \"" + names.get(c) + "\"")
                            .collect(Collectors.joining(", "));
                    Files.writeString(
                            data().resolve(site + "/dataset.json"),
                            "{\"channel_names\": {" + list + "}, \"labels\": {\"background\": 0, \"" + firstClass
                                    + "\": 1, \"spleen\": 2, \"aorta\": 3}}");
                }
            }
        }

        void writeCase(String site, int number) throws IOException {
            List<Integer> size = List.of(SIDE, SIDE, 2);
            for (int c = 0; c < channels.size(); c++) {
                List<Integer> look = channels.get(c);
                TestVolume.of(size, spacing, (x, y, z) -> look.get(anatomy.applyAsInt(x, y)))
                        .write(data().resolve(site + "/images/person" + number + "_000" + c + ".nii"));
            }
            for (Map.Entry<String, Integer> one : structures.entrySet()) {
                TestVolume.of(size, spacing, (x, y, z) -> anatomy.applyAsInt(x, y) == one.getValue() ? 1 : 0)
                        .write(data().resolve(site + "/labels/person" + number + "/" + one.getKey() + ".nii"));
            }
            if (!structures.isEmpty()) {
                return;
            }
            TestVolume.of(size, spacing, (x, y, z) -> values.charAt(Math.max(0, anatomy.applyAsInt(x, y) - 1)) - '0')
                    .write(data().resolve(site + "/labels/person" + number + ".nii"));
        }
    }
}
