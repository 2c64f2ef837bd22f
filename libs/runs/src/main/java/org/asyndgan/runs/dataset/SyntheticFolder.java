package org.asyndgan.runs.dataset;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.DiskSpace;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.OutputLock;
import org.asyndgan.base.Parallel;
import org.asyndgan.base.Progress;
import org.asyndgan.base.format.Json;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.DatasetJson;
import org.asyndgan.imaging.output.CaseWriter;
import org.asyndgan.imaging.output.MaskFolder;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.scan.ScanFiles;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.unet.UNetScore;
import tools.jackson.core.JacksonException;

/**
 * A run's synthetic images and their masks as a data set in the layout of nnU-Net v2, with its data card.
 *
 * <p>A run on volumes gives NIfTI files. A run on pictures gives one PNG case per sample, at the
 * size of a real picture. Padding is removed. The folder is written as {@code NAME.part} and renamed when complete. After that only its data card changes.
 */
public record SyntheticFolder(Path path) {

    private static final String RUN_FILE = "run.json";
    private static final String CARD_FILE = "README.md";
    private static final String ORIGIN_FILE = "origin.txt";

    /** The cases are rescaled or converted to other units, so the samples are also kept exactly as generated. */
    private static final String SAMPLES_FILE = "samples.bin";

    private static final int MAX_BLOCK = 4096;
    private static final int MAX_WINDOWS_NOTE_BYTES = 1024;

    /** A site states the size of its pictures. Beyond this side, the run's typical size must confirm it. */
    private static final int MAX_STATED_SIDE = 4096;

    /** nnU-Net normalises per case, so a case needs enough slices to have the statistics of a volume. */
    private static final int SLICES_PER_CASE = 48;

    /** The heap that is reserved per pixel of a case while it is written: its floats, and as much again twice. */
    private static final int HEAP_PER_PIXEL = 3 * Float.BYTES;

    public static SyntheticFolder of(Path run) {
        return new SyntheticFolder(run.resolve("synthetic"));
    }

    /** Where a data set lies until it is complete. */
    public static Path partOf(Path folder) {
        return folder.resolveSibling(folder.getFileName() + ".part");
    }

    public boolean exists() {
        return Files.exists(path.resolve(DatasetJson.FILE_NAME));
    }

    /**
     * Reads the settings of the run that generated the data set.
     *
     * @throws CodedException ADG-460 if the folder is not a synthetic data set
     */
    public RunSettings run() {
        try {
            return RunSettings.fromStoredJson(path, Files.readString(path.resolve(RUN_FILE)));
        } catch (IOException | IllegalArgumentException e) {
            throw new CodedException(
                    ErrorCode.OTHER_DATASET,
                    path + " is not a synthetic data set: its " + RUN_FILE + " cannot be read (" + FileErrors.reason(e)
                            + "). Use a folder that `asyndgan dataset` or `asyndgan train` wrote.",
                    e);
        }
    }

    /**
     * Checks that the existing data set was written from these samples. The run name is not enough, since names can be
     * reused.
     *
     * @throws CodedException ADG-460 if it was not
     */
    public void requireWrittenFrom(SampleFile samples, RunSettings run) {
        IOException cause = null;
        try {
            if (Files.readString(path.resolve(ORIGIN_FILE))
                    .equals(identity(samples.samples(), describing(samples, run)))) {
                return;
            }
        } catch (IOException e) {
            cause = e;
        }
        throw new CodedException(
                ErrorCode.OTHER_DATASET,
                path + " contains a data set that is not from run " + run.name()
                        + ", and was not changed. Choose a new folder with --out.",
                cause);
    }

    /**
     * Verifies the checksum, and returns a view of the samples, exactly as they were generated. The view is thread-safe
     * and reads a sample from disk at each access.
     *
     * @throws CodedException ADG-460 if they are missing or damaged
     */
    public List<TrainingSample> samples() {
        RunSettings run = run();
        int bytes = run.geometry().bytesPerSample();
        try (InputStream in = Files.newInputStream(path.resolve(SAMPLES_FILE))) {
            CRC32C checksum = new CRC32C();
            checksum.update(Files.readAllBytes(path.resolve(RUN_FILE)));
            int count = 0;
            byte[] sample = new byte[bytes];
            while (in.readNBytes(sample, 0, bytes) == bytes) {
                checksum.update(sample);
                count++;
            }
            if (!Files.readString(path.resolve(ORIGIN_FILE)).equals(identity(run, count, checksum))) {
                throw new IOException("it or " + RUN_FILE + " does not match the checksum in " + ORIGIN_FILE);
            }
            return new LazyList<>(count, index -> sample(index, run));
        } catch (IOException e) {
            throw unreadable(SAMPLES_FILE, e);
        }
    }

    /**
     * Lists the files in {@code imagesTr}.
     *
     * @throws CodedException ADG-460 if the folder has a file that no export writes, and that no check would cover
     */
    public List<Path> imageFiles() {
        Set<String> known = Set.of(RUN_FILE, CARD_FILE, ORIGIN_FILE, SAMPLES_FILE, DatasetJson.FILE_NAME);
        String ending = ending(run());
        try (Stream<Path> tree = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
            List<Path> files = tree.filter(Files::isRegularFile).sorted().toList();
            List<Path> images = files.stream()
                    .filter(file -> path.relativize(file)
                            .toString()
                            .matches("imagesTr/[^/.][^/]*_000\\d" + Pattern.quote(ending)))
                    .toList();
            Set<String> others = files.stream()
                    .filter(file -> !isSmallSystemFile(file))
                    .map(file -> path.relativize(file).toString())
                    .collect(Collectors.toCollection(TreeSet::new));
            others.removeAll(known);
            for (Path image : images) {
                others.remove(path.relativize(image).toString());
                others.remove("labelsTr/"
                        + Listing.name(image).replaceFirst("_000\\d(?=" + Pattern.quote(ending) + "$)", ""));
            }
            if (!others.isEmpty()) {
                throw new CodedException(
                        ErrorCode.OTHER_DATASET,
                        path + " has files that are no part of a synthetic data set, and cannot be checked for copies: "
                                + Listing.some(others) + ". Look at them, and move them out of that folder.");
            }
            return images;
        } catch (IOException | UncheckedIOException e) {
            throw unreadable("imagesTr", e);
        }
    }

    /** macOS and Windows add such files to a copied folder. */
    private static boolean isSmallSystemFile(Path file) {
        long maxBytes = Listing.name(file).startsWith(".") ? 4L * MAX_BLOCK : MAX_WINDOWS_NOTE_BYTES;
        return Listing.isSystemFile(file) && file.toFile().length() <= maxBytes;
    }

    private TrainingSample sample(long index, RunSettings run) {
        byte[] bytes = new byte[run.geometry().bytesPerSample()];
        try (var file = new RandomAccessFile(path.resolve(SAMPLES_FILE).toFile(), "r")) {
            file.seek(index * bytes.length);
            file.readFully(bytes);
            return SampleFile.decode(bytes, run);
        } catch (IOException | IllegalArgumentException e) {
            throw unreadable(SAMPLES_FILE, e);
        }
    }

    /** Returns one line that identifies the data set: its run, size and checksum. {@link #samples} verifies it. */
    public String identity() {
        try {
            return Files.readString(path.resolve(ORIGIN_FILE)).strip();
        } catch (IOException e) {
            throw unreadable(ORIGIN_FILE, e);
        }
    }

    private CodedException unreadable(String file, Exception e) {
        return new CodedException(
                ErrorCode.OTHER_DATASET,
                path.resolve(file) + " cannot be read: " + FileErrors.reason(e) + ". Copy the whole data set again.",
                e);
    }

    private static String identity(List<TrainingSample> samples, RunSettings run) {
        CRC32C checksum = checksum(run);
        Progress.forEach("images in the checksum", samples, sample -> checksum.update(SampleFile.encode(sample)));
        return identity(run, samples.size(), checksum);
    }

    private static String identity(RunSettings run, int count, CRC32C checksum) {
        return "run " + run.name() + ", " + count + " images, CRC-32C " + Long.toHexString(checksum.getValue()) + "\n";
    }

    private static CRC32C checksum(RunSettings run) {
        CRC32C checksum = new CRC32C();
        checksum.update(run.toJson().getBytes(StandardCharsets.UTF_8));
        return checksum;
    }

    /** Writes the part of a data set that {@link #run} and {@link #samples} read. The folder must exist. */
    public void writeSamples(List<TrainingSample> samples, RunSettings run) throws IOException {
        CRC32C checksum = checksum(run);
        try (var out = new CheckedOutputStream(Files.newOutputStream(path.resolve(SAMPLES_FILE)), checksum)) {
            for (int i = 0; i < samples.size(); i++) {
                out.write(SampleFile.encode(samples.get(i)));
                Progress.report("images stored", i + 1, samples.size());
            }
        }
        Files.writeString(path.resolve(RUN_FILE), run.toJson());
        Files.writeString(path.resolve(ORIGIN_FILE), identity(run, samples.size(), checksum));
    }

    /**
     * Checks that no case is missing, and that the label files, which no copy check covers, hold only the classes.
     *
     * @throws CodedException ADG-460 otherwise
     */
    public void requireIntactCases() {
        RunSettings run = run();
        Map<String, ScanFiles> cases = ScanFiles.group(imageFiles(), name -> true, Map.of());
        int declared = declaredCases();
        if (cases.size() != declared) {
            throw changed(
                    "it has " + cases.size() + " cases, but its " + DatasetJson.FILE_NAME + " states " + declared);
        }
        Progress.forEach("synthetic labels checked", List.copyOf(cases.values()), files -> {
            Path label = path.resolve("labelsTr").resolve(files.name() + ending(run));
            if (!Files.exists(label) || files.files().size() < (run.isRgb() ? 1 : run.channels())) {
                throw changed("a file of the case " + files.name() + " is missing");
            }
            if (!valuesIn(label, run).allMatch(value -> isClass(value, run))) {
                throw changed(label + " has other values than the classes, so it may be a real image");
            }
        });
    }

    private int declaredCases() {
        try {
            return exists()
                    ? Json.MAPPER
                            .readTree(path.resolve(DatasetJson.FILE_NAME).toFile())
                            .path("numTraining")
                            .asInt(0)
                    : 0;
        } catch (JacksonException e) {
            throw unreadable(DatasetJson.FILE_NAME, e);
        }
    }

    private static DoubleStream valuesIn(Path label, RunSettings run) {
        if (run.dataset().hasVolumes()) {
            return Slices.read(List.of(label), Optional.empty()).channels().stream()
                    .flatMap(Stream::of)
                    .flatMapToDouble(slice -> IntStream.range(0, slice.length).mapToDouble(p -> slice[p]));
        }
        RawImage picture = ImageDecoder.read(label).shown();
        return IntStream.range(0, picture.size()).mapToDouble(picture::at);
    }

    /** Labels hold class indices or, for a user's masks, the run's values. */
    private static boolean isClass(double value, RunSettings run) {
        List<Integer> labels = run.image().labels();
        return value == (int) value && ((value >= 0 && value < labels.size()) || labels.contains((int) value));
    }

    private CodedException changed(String how) {
        return new CodedException(
                ErrorCode.OTHER_DATASET,
                path + " is not as it was generated: " + how
                        + ". Do not share it, and ask the centre for an unchanged copy.");
    }

    /**
     * The shell command that trains nnU-Net on this data set. It trains in 2-D, because a 3-D network learnt much less
     * from synthetic volumes; see docs/experiments.md.
     *
     * <p>nnU-Net's data set number, 500 to 999, follows from the path, so that data sets can lie side by side. The
     * command fails if its target exists, because {@code cp} would otherwise nest or mix two data sets.
     */
    public String nnUNet(RunSettings run) {
        String source = path.toAbsolutePath().normalize().toString();
        int number = 500 + Math.floorMod(source.hashCode(), 500);
        String target = "\"${nnUNet_raw:?}/Dataset" + number + "_" + run.name() + "\"";
        return "mkdir " + target + " && cp -rp '" + source.replace("'", "'\\''") + "/.' " + target
                + " && nnUNetv2_plan_and_preprocess -d " + number + " -c 2d"
                + " --verify_dataset_integrity && nnUNetv2_train " + number + " 2d all"
                + (run.image().symmetry() == Augmentation.NONE ? " -tr nnUNetTrainerNoMirroring" : "");
    }

    /**
     * Writes the data set. An interrupted export of the same samples is resumed.
     *
     * @param samples the complete data set
     * @param scores the scores for the data card; may be empty
     * @throws CodedException ADG-712 if the folder is not empty, the disk is too full or the data set cannot be written
     */
    public void write(SampleFile samples, RunSettings requested, List<UNetScore> scores) {
        write(samples, requested, scores, DatasetValidation.NONE, "", Optional.empty());
    }

    /**
     * Writes the data set with the sites' verdict, and with further Markdown at the end of its data card.
     *
     * @param masks the user's masks, for which the cases were generated in turn, and whose names and grids they get
     */
    public void write(
            SampleFile samples,
            RunSettings requested,
            List<UNetScore> scores,
            DatasetValidation validation,
            String appendix,
            Optional<MaskFolder> masks) {
        RunSettings run = describing(samples, requested);
        Path partial = partOf(path);
        Path origin = partial.resolve(ORIGIN_FILE);
        try {
            requireEmpty();
            String identity = identity(samples.samples(), run);
            // The identity does not cover the names and grids of a user's masks.
            if (masks.isPresent()
                    || !Files.exists(origin)
                    || !Files.readString(origin).equals(identity)) {
                FolderTree.remove(partial);
                AtomicFile.write(origin, file -> Files.writeString(file, identity));
            }
            var writer = new CaseWriter(partial, "Tr");
            int cases = masks.isPresent()
                    ? writeOnGrids(writer, whole(samples), run, masks.get())
                    : writeCases(writer, cases(samples, run), run);
            NnUNetLabels labels = NnUNetLabels.of(run);
            describe(
                    partial,
                    run,
                    masks.isPresent() ? labels.withValues(run.image().labels()) : labels,
                    cases);
            new SyntheticFolder(partial).writeSamples(samples.samples(), run);
            Files.writeString(
                    partial.resolve(CARD_FILE),
                    new DataCard(
                                    run,
                                    samples.first(),
                                    cases,
                                    samples.absentClasses(),
                                    scores,
                                    validation,
                                    Optional.empty(),
                                    appendix)
                            .text());
            Files.move(partial, path, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | UncheckedIOException e) {
            throw unwritable(e);
        }
    }

    /**
     * Replaces the data card of a data set that was written from these samples by one with their scores.
     *
     * @param copies the result of a search for copies among the samples, as a sentence
     * @throws CodedException ADG-712 if the card cannot be written
     */
    public void addResults(
            SampleFile samples,
            RunSettings requested,
            List<UNetScore> scores,
            DatasetValidation validation,
            Optional<String> copies) {
        RunSettings run = describing(samples, requested);
        var card = new DataCard(
                run,
                samples.first(),
                cases(samples, run).size(),
                samples.absentClasses(),
                scores,
                validation,
                copies,
                "");
        try {
            AtomicFile.write(path.resolve(CARD_FILE), file -> Files.writeString(file, card.text()));
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Renames the data set atomically, or fails with ADG-712. */
    public void moveTo(SyntheticFolder target) {
        try {
            Files.move(path, target.path, StandardCopyOption.ATOMIC_MOVE);
            AtomicFile.syncFolder(target.path.toAbsolutePath().getParent());
        } catch (IOException e) {
            throw target.unwritable(e);
        }
    }

    /** If all sites withheld their slice order, the data set is that of a run which did not ask for it. */
    private static RunSettings describing(SampleFile samples, RunSettings run) {
        return samples.volumes().isEmpty() ? run.with("image.sliceSpacing", 0.0) : run;
    }

    /** Groups the samples into cases. Unrelated slices are stacked with others of their size. */
    private static List<Case> cases(SampleFile file, RunSettings run) {
        if (run.geometry().asksForVolumes() || !run.dataset().hasVolumes()) {
            return whole(file);
        }
        List<TrainingSample> samples = file.samples();
        List<Case> cases = new ArrayList<>();
        IntStream.range(0, samples.size())
                .boxed()
                .collect(Collectors.groupingBy(file::fieldOfView, LinkedHashMap::new, Collectors.toList()))
                .forEach((view, indices) -> {
                    List<TrainingSample> alike = new LazyList<>(indices.size(), i -> samples.get(indices.get(i)));
                    long count = alike.size();
                    long stacks = Math.max(1, Math.round((double) count / SLICES_PER_CASE));
                    for (int i = 0; i < stacks; i++) {
                        cases.add(new Case(
                                alike.subList((int) (i * count / stacks), (int) ((i + 1) * count / stacks)), view));
                    }
                });
        return cases;
    }

    /** The pictures or volumes as they were generated. */
    private static List<Case> whole(SampleFile file) {
        List<Case> cases = new ArrayList<>();
        int first = 0;
        for (List<TrainingSample> slices :
                file.volumes().isEmpty() ? LazyList.partition(file.samples(), 1) : file.volumes()) {
            cases.add(new Case(slices, file.fieldOfView(first)));
            first += slices.size();
        }
        return cases;
    }

    private static int writeOnGrids(CaseWriter writer, List<Case> cases, RunSettings run, MaskFolder masks)
            throws IOException {
        List<String> names = masks.caseNames(cases.size());
        for (int i = 0; i < cases.size(); i++) {
            List<TrainingSample> slices = cases.get(i).withoutPadding(run);
            masks.write(
                    masks.files().get(i % masks.files().size()),
                    new LazyList<>(slices.size(), z -> slices.get(z).image()),
                    run.classTable(),
                    run.dataset(),
                    writer,
                    names.get(i));
        }
        return cases.size();
    }

    /** Writes the cases that are not complete yet, as many at once as the threads and the heap allow. Returns the number of all cases. */
    private int writeCases(CaseWriter writer, List<Case> cases, RunSettings run) {
        boolean hasVolumes = run.dataset().hasVolumes();
        int[] missing = IntStream.range(0, cases.size())
                .filter(i -> !writer.has(caseName(i), ending(run)))
                .toArray();
        // An upper bound: the uncompressed pixels, plus one disk block per file.
        long pixels =
                IntStream.of(missing).mapToLong(i -> cases.get(i).pixels(run)).sum();
        long bytes = pixels * (run.channels() * (hasVolumes ? 2 : 1) + 1)
                + missing.length * (run.channels() + 1L) * MAX_BLOCK;
        DiskSpace.require(
                path,
                bytes
                        + cases.stream().mapToLong(one -> one.samples().size()).sum()
                                * run.geometry().bytesPerSample(),
                ErrorCode.DATASET_NOT_WRITTEN,
                "The data set",
                "use another disk");
        long largest = cases.stream().mapToLong(one -> one.pixels(run)).max().orElse(1);
        long atOnce = Runtime.getRuntime().maxMemory() / (HEAP_PER_PIXEL * largest * (hasVolumes ? 1 : run.channels()));
        Parallel.forEach(
                "cases written",
                IntStream.of(missing).boxed().toList(),
                (int) Math.min(Parallel.threads(), atOnce),
                i -> {
                    writeCase(writer, caseName(i), cases.get(i), run);
                    return i;
                },
                (i, written) -> {});
        return cases.size();
    }

    private static void writeCase(CaseWriter writer, String name, Case one, RunSettings run) {
        if (writer.has(name, ending(run))) {
            return;
        }
        List<TrainingSample> slices = one.withoutPadding(run);
        if (!run.dataset().hasVolumes()) {
            TrainingSample sample = slices.get(0);
            Resize size = one.size(run);
            writer.picture(
                    name,
                    run.image().resampling().of(sample.image(), size),
                    size.smoothly(sample.labels()),
                    run.isRgb());
            return;
        }
        try {
            writer.stack(name, slices, run.dataset(), run.image().sliceSpacing());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String caseName(int index) {
        return String.format(Locale.ROOT, "synthetic_%05d", index + 1);
    }

    static String ending(RunSettings run) {
        return run.dataset().hasVolumes() ? CaseWriter.NIFTI : CaseWriter.PNG;
    }

    /** Writes {@code dataset.json}. nnU-Net normalises a channel alike in all cases if it is named CT. */
    static void describe(Path folder, RunSettings run, NnUNetLabels labels, int trainingCases) throws IOException {
        Map<Integer, String> channels = new TreeMap<>();
        for (Modality channel : run.image().modalities()) {
            String name = channel.name().equalsIgnoreCase("CT")
                    ? "CT_scaled"
                    : channel.name().replaceFirst("(?i)^(noNorm)_\\d$", "$1");
            boolean isCt =
                    channel.isCt() || (channel.isFixed() && channel.name().matches("(?i)CT(_\\d)?"));
            channels.put(channels.size(), isCt && run.dataset().hasVolumes() ? "CT" : name);
        }
        new DatasetJson(channels, labels.labels()).writeTo(folder, trainingCases, ending(run), labels.regionOrder());
    }

    /** Fails with ADG-712 unless the folder is missing or empty. */
    public void requireNew() {
        try {
            requireEmpty();
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    void requireEmpty() throws IOException {
        if (Files.isRegularFile(path)) {
            throw new IOException("it is a file; choose a new folder with --out");
        }
        if (Files.exists(path)) {
            try (Stream<Path> entries = Files.list(path)) {
                if (!entries.allMatch(OutputLock::isLockFile)) {
                    throw new IOException("the folder is not empty; choose a new one with --out");
                }
            }
        }
    }

    CodedException unwritable(Exception e) {
        return new CodedException(
                ErrorCode.DATASET_NOT_WRITTEN,
                "The data set cannot be written to " + path + ": " + FileErrors.reason(e) + ".",
                e);
    }

    /** The slices of one exported case, with their padding. */
    private record Case(List<TrainingSample> samples, FieldOfView view) {

        List<TrainingSample> withoutPadding(RunSettings run) {
            Frame frame = view.in(run.image().size());
            return new LazyList<>(samples.size(), z -> samples.get(z).transformed(frame::inside, frame::inside));
        }

        Resize size(RunSettings run) {
            if (run.dataset().hasVolumes()) {
                return new Resize(view.height(), view.width());
            }
            double limit = Math.max(MAX_STATED_SIDE, 2.0 * run.image().sourceSize());
            double scale = Math.min(1, limit / Math.max(view.sourceHeight(), view.sourceWidth()));
            return new Resize(
                    (int) Math.ceil(scale * view.sourceHeight()), (int) Math.ceil(scale * view.sourceWidth()));
        }

        long pixels(RunSettings run) {
            return (long) samples.size() * size(run).height() * size(run).width();
        }
    }
}
