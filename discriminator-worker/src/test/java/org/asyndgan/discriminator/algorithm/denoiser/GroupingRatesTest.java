package org.asyndgan.discriminator.algorithm.denoiser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.Warp;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds sites without patient ids from real pictures of known people, and prints how their pictures are grouped, by the
 * near duplicates and {@link SimilarPictures} together. docs/experiments.md publishes these rates.
 *
 * <p>"Every link" is the rule under which all pictures that stay together also count as one person.
 */
@Tag("long")
@EnabledIfSystemProperty(named = GroupingRatesTest.DATA, matches = ".+", disabledReason = "needs the real data sets")
class GroupingRatesTest {

    static final String DATA = "org.asyndgan.data";

    private static final int SIDE = 128;
    private static final int MIN_HALF = 5;
    private static final List<String> GREY = Modality.GREY;
    private static final List<String> RGB = Modality.RGB;

    private final Random random = new Random(1);
    private final Map<String, Map<Measure, Rate>> rates = new LinkedHashMap<>();

    @TempDir
    private Path folder;

    @Test
    void onTheDataThatTheRuleWasChosenOn() throws IOException {
        measure("blood_cells", RGB, "set1");
        measure("angiograms", GREY, "domain1", "domain2");
        measure("xrays", GREY, "shenzhen");
        measure("ulcers", RGB, "challenge");
        measure("fundus", RGB, "drive", "ridb");
        measure("brain_lgg", GREY, "du");
        measure("heart_mr", List.of("MR"), "dijon");

        printAndCheck("The data that the rule was chosen on");
    }

    @Test
    void onOtherData() throws IOException {
        measure("blood_cells", RGB, "set2");
        measure("angiograms", GREY, "domain3", "domain4", "domain5");
        measure("xrays", GREY, "montgomery");
        measure("ulcers", RGB, "medetec");
        measure("faces", GREY, "orl");
        measure("brain_lgg", GREY, "ht");
        measure("heart_mr", List.of("MR"), "cine", "lge");

        printAndCheck("Other data");
    }

    private void printAndCheck(String title) {
        System.out.println(title);
        rates.forEach((row, rate) -> System.out.println(row + ": " + rate));

        assertThat(rates.get("32 strangers").get(Measure.WRONG_LIMIT).share()).isLessThan(0.05);
        assertThat(rates.get("32 strangers").get(Measure.PEOPLE_LOST).share()).isLessThan(0.2);
        assertThat(rates.get("8 people, NOISY").get(Measure.PAIRS_IN_TWO_HALVES).share())
                .isLessThan(0.05);
        assertThat(rates.get("8 people, NOISY").get(Measure.WRONG_LIMIT).share())
                .isLessThan(0.1);
    }

    private void measure(String dataset, List<String> channels, String... sites) throws IOException {
        for (String site : sites) {
            List<List<FloatTensor>> people = people(dataset, channels, site);
            for (int trial = 0; trial < 10; trial++) {
                // Smaller sources give all their people.
                if (people.size() >= 30) {
                    count(frames(people, 32, 0, 0, Frame.STILL), "32 strangers", "32 strangers of " + dataset);
                }
                count(frames(people, 12, 0, 0, Frame.STILL), "12 strangers");
                if (people.get(0).size() > 1) {
                    count(neighbours(people), "8 people, real", "8 people, real of " + dataset);
                }
            }
            for (int trial = 0; trial < 3; trial++) {
                for (Frame frame : List.of(Frame.STILL, Frame.NOISY, Frame.SHIFTED, Frame.ZOOMED)) {
                    count(frames(people, 8, 8, 6, frame), "8 people, " + frame);
                }
                count(frames(people, 2, 2, 12, Frame.MIXED), "2 people, MIXED");
                count(frames(people, 16, 16, 2, Frame.MIXED), "16 people with 2 frames, MIXED");
                count(frames(people, 20, 2, 6, Frame.MIXED), "20 people, 2 with frames, MIXED");
            }
        }
    }

    /** The pictures or slices [C, H, W] of each person. */
    private static List<List<FloatTensor>> people(String dataset, List<String> channels, String name) {
        RunSettings run = RunSettings.DEFAULT.with(
                Map.of("image.size", SIDE, "image.channels", channels, "image.labels", List.of(0, 1, 2, 3, 128, 255)));
        SiteFolder site = DatasetFolder.open(Path.of(System.getProperty(DATA), dataset)).sites().stream()
                .filter(one -> one.name().endsWith(name))
                .findFirst()
                .orElseThrow();
        SiteDataset images = load(site, run);
        List<String> ids = images.patients();
        Collection<List<Integer>> people = ids.isEmpty()
                ? images.imagesByVolume()
                : IntStream.range(0, ids.size())
                        .boxed()
                        .collect(Collectors.groupingBy(ids::get, LinkedHashMap::new, Collectors.toList()))
                        .values();
        return people.stream()
                .map(own -> own.stream().map(i -> unpadded(images, i)).toList())
                .toList();
    }

    /** The padding would be a border that all pictures share. */
    private static FloatTensor unpadded(SiteDataset images, int index) {
        FloatTensor picture = images.fieldOfView(index)
                .in(SIDE)
                .inside(images.centredSample(index).image());
        return new Resize(SIDE, SIDE).of(picture);
    }

    private static SiteDataset load(SiteFolder site, RunSettings run) {
        SiteFolder untested = site.withCases(
                site.cases().stream().map(files -> files.with(Split.TRAIN)).toList());
        return Preparation.of(untested, run.classTable(), run.dataset()).onHeap();
    }

    /** The middle picture of random people. The first {@code filmed} have frames of it instead. */
    private List<List<FloatTensor>> frames(
            List<List<FloatTensor>> people, int count, int filmed, int frames, Frame frame) {
        List<List<FloatTensor>> site = new ArrayList<>();
        for (List<FloatTensor> own : shuffled(people, count)) {
            FloatTensor middle = own.get(own.size() / 2);
            site.add(
                    site.size() < filmed
                            ? Stream.generate(() -> frame.of(middle, random))
                                    .limit(frames)
                                    .toList()
                            : List.of(middle));
        }
        return site;
    }

    /** Up to six neighbouring slices or repeated photographs of eight people. */
    private List<List<FloatTensor>> neighbours(List<List<FloatTensor>> people) {
        return shuffled(people, 8).stream()
                .map(own -> own.stream()
                        .skip(Math.max(0, own.size() / 2 - 3))
                        .limit(6)
                        .toList())
                .toList();
    }

    private <T> List<T> shuffled(List<T> all, int limit) {
        List<T> copy = new ArrayList<>(all);
        Collections.shuffle(copy, random);
        return copy.subList(0, Math.min(limit, copy.size()));
    }

    private void count(List<List<FloatTensor>> people, String... rows) throws IOException {
        List<Integer> owners = new ArrayList<>();
        IntStream.range(0, people.size()).forEach(p -> people.get(p).forEach(picture -> owners.add(p)));
        List<FloatTensor> pictures = LazyList.concat(people);
        List<Integer> order = shuffled(IntStream.range(0, owners.size()).boxed().toList(), owners.size());
        DenoiserPlan plan = planOf(order.stream().map(pictures::get).toList());
        Map<Measure, Rate> measured =
                measured(plan, order.stream().map(owners::get).toList(), people.size());
        for (String row : rows) {
            measured.forEach((measure, rate) -> rates.computeIfAbsent(row, first -> new EnumMap<>(Measure.class))
                    .merge(measure, rate, Rate::plus));
        }
    }

    /** Writes the pictures under names that say nothing, and reads them as a site does. */
    private DenoiserPlan planOf(List<FloatTensor> pictures) throws IOException {
        Path site = Files.createTempDirectory(folder, "site");
        int channels = pictures.get(0).dim(0);
        for (int i = 0; i < pictures.size(); i++) {
            FloatTensor picture = pictures.get(i);
            int[] values = IntStream.range(0, picture.size())
                    .map(p -> Math.round(127.5f * (picture.at(p) + 1)))
                    .toArray();
            PngFile.write(site.resolve("images/" + (100 + i) + ".png"), values, channels, SIDE, SIDE);
            PngFile.write(site.resolve("labels/" + (100 + i) + ".png"), new int[SIDE * SIDE], 1, SIDE, SIDE);
        }
        RunSettings run = RunSettings.DEFAULT.with("image.channels", channels == 1 ? GREY : RGB);
        SiteDataset images = load(SiteFolder.open(site).named("mercy"), run);
        return LocalSite.denoiserPlan(run, SharedMasks.of(run, images, new byte[16]), new byte[16]);
    }

    private static Map<Measure, Rate> measured(DenoiserPlan plan, List<Integer> owners, int people) {
        SharedMasks masks = plan.masks();
        List<String> ids = LazyList.concat(masks.idsOfCases());
        List<List<Integer>> duplicates = List.copyOf(masks.imagesByPatient());
        SimilarPictures<List<Integer>> similar = SimilarPictures.of(
                duplicates, own -> masks.centredDraftSample(ids.get(own.get(0))).image(), ids.size());
        PatientSplit split = plan.split();
        List<String> first = split.masksOf(0);
        List<List<Integer>> halves = List.copyOf(IntStream.range(0, ids.size())
                .boxed()
                .collect(Collectors.partitioningBy(i -> first.contains(ids.get(i))))
                .values());
        long inFirst = similar.together().stream()
                .filter(group -> first.contains(ids.get(group.get(0).get(0))))
                .count();
        long smallerHalfByEveryLink = Math.min(inFirst, similar.together().size() - inFirst);

        Map<Measure, Rate> measured = new EnumMap<>(Measure.class);
        measured.put(Measure.WRONG_LIMIT, wrongLimit(split.smallerHalf(), people));
        measured.put(Measure.WRONG_LIMIT_BY_EVERY_LINK, wrongLimit(smallerHalfByEveryLink, people));
        if (people == owners.size()) {
            measured.put(Measure.PEOPLE_LOST, new Rate(people - similar.people().size(), people));
            measured.put(
                    Measure.PEOPLE_LOST_BY_EVERY_LINK,
                    new Rate(people - similar.together().size(), people));
            measured.put(Measure.PEOPLE_LOST_AS_NEAR_DUPLICATES, new Rate(people - duplicates.size(), people));
        } else {
            measured.put(Measure.PAIRS_IN_TWO_HALVES, dividedPairs(halves, owners));
            measured.put(Measure.PAIRS_COUNTED_TWICE, dividedPairs(flattened(similar.people()), owners));
            measured.put(
                    Measure.PAIRS_COUNTED_TWICE_BY_EVERY_LINK, dividedPairs(flattened(similar.together()), owners));
            measured.put(Measure.PAIRS_NO_NEAR_DUPLICATES, dividedPairs(duplicates, owners));
        }
        return measured;
    }

    private static Rate wrongLimit(long smallerHalf, int people) {
        return new Rate((smallerHalf >= MIN_HALF) == (people >= 2 * MIN_HALF) ? 0 : 1, 1);
    }

    private static List<List<Integer>> flattened(List<List<List<Integer>>> groups) {
        return groups.stream().map(LazyList::concat).toList();
    }

    /** Of the pairs of pictures of one person, those that are in different groups. */
    private static Rate dividedPairs(List<List<Integer>> groups, List<Integer> owners) {
        Map<Integer, Integer> groupOf = new HashMap<>();
        IntStream.range(0, groups.size()).forEach(g -> groups.get(g).forEach(picture -> groupOf.put(picture, g)));
        var rate = new Rate(0, 0);
        for (int i = 0; i < owners.size(); i++) {
            for (int j = 0; j < i; j++) {
                if (owners.get(i).equals(owners.get(j))) {
                    rate = rate.plus(new Rate(groupOf.get(i).equals(groupOf.get(j)) ? 0 : 1, 1));
                }
            }
        }
        return rate;
    }

    private enum Measure {
        /** Sites of ten people or more with the tighter limit, and smaller ones with the usual limit. */
        WRONG_LIMIT_BY_EVERY_LINK,
        WRONG_LIMIT,
        PEOPLE_LOST_AS_NEAR_DUPLICATES,
        PEOPLE_LOST_BY_EVERY_LINK,
        PEOPLE_LOST,
        PAIRS_NO_NEAR_DUPLICATES,
        PAIRS_COUNTED_TWICE_BY_EVERY_LINK,
        PAIRS_COUNTED_TWICE,
        PAIRS_IN_TWO_HALVES
    }

    /** The largest shift as a share of the side, the largest logarithm of the zoom, and the noise's σ in [−1, 1]. */
    private enum Frame {
        STILL(1 / 64.0, 0, 0.024),
        NOISY(1 / 64.0, 0, 0.5),
        SHIFTED(0.06, 0, 0.024),
        ZOOMED(0.02, 0.1, 0.024),
        MIXED(0.03, 0.05, 0.2);

        private final double shift;
        private final double zoom;
        private final double noise;

        Frame(double shift, double zoom, double noise) {
            this.shift = shift;
            this.zoom = zoom;
            this.noise = noise;
        }

        FloatTensor of(FloatTensor picture, Random random) {
            double[] u = random.doubles(3, -1, 1).toArray();
            var warp = new Warp(SIDE, SIDE, 0, Math.exp(zoom * u[0]), SIDE * shift * u[1], SIDE * shift * u[2]);
            return warp.of(picture)
                    .plus(noise, FloatTensor.generate(p -> random.nextGaussian(), picture.shape()))
                    .clipped();
        }
    }

    private record Rate(long errors, long trials) {

        Rate plus(Rate other) {
            return new Rate(errors + other.errors, trials + other.trials);
        }

        double share() {
            return (double) errors / trials;
        }

        @Override
        public String toString() {
            return errors + "/" + trials + " (" + Math.round(100 * share()) + " %)";
        }
    }
}
