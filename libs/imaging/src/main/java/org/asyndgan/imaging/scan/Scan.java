package org.asyndgan.imaging.scan;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.file.StoredImage;
import org.asyndgan.imaging.image.BlankPicture;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.IntensityWindow;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.image.Resampling;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.volume.DeclaredUnit;
import org.asyndgan.imaging.volume.DicomScan;
import org.asyndgan.imaging.volume.PercentileWindow;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Ranking;
import org.asyndgan.imaging.volume.Slices;

/** The decoded image of one case, on its own grid and in its own units: a picture, or the slices of a volume. */
public final class Scan {

    /** A volume counts as CT if at least {@link #MIN_AIR} of its voxels are below this many Hounsfield units. */
    private static final int AIR_BELOW = -900;

    private static final double MIN_AIR = 0.01;

    /** Every CT has fat or air, below this many HU. MR and z-scored volumes have no such values. */
    private static final int FAT_BELOW = -30;

    /** Without air, a volume whose window ends above this is not in HU, but for example PET in Bq/ml. */
    private static final int MAX_HOUNSFIELD = 4000;

    /** In Hounsfield units, between air and fat. */
    private static final int TISSUE_ABOVE = -500;

    private final ScanFiles files;
    private final Optional<Slices> volume;
    private final SortedMap<Integer, Channel> channels = new TreeMap<>();
    private final List<String> constantChannels = new ArrayList<>();
    private final List<RawImage> pictures = new ArrayList<>();
    private boolean isTurned;
    private boolean isFloat;

    private Scan(ScanFiles files, Optional<Slices> volume) {
        this.files = files;
        this.volume = volume;
    }

    /** Like {@link #read(ScanFiles, ScanReading)}, for a scan that belongs to no run. */
    public static Scan read(ScanFiles files, Plane plane) {
        return read(files, ScanReading.in(plane));
    }

    /**
     * Decodes all channels.
     *
     * @throws org.asyndgan.base.CodedException ADG-205, 206, 210 or 221 if a file is invalid or the channels do not match
     */
    public static Scan read(ScanFiles files, ScanReading reading) {
        if (!files.isVolume()) {
            Scan scan = new Scan(files, Optional.empty());
            files.files().forEach(scan::addPicture);
            if (files.files().size() > 1) {
                scan.requireNamesInStep();
                scan.dropConstantChannels();
            }
            return scan;
        }
        List<Path> entries = List.copyOf(files.files().values());
        return of(
                files,
                Slices.read(entries, known(reading.plane())),
                reading,
                i -> DeclaredUnit.of(entries.get(Math.min(i, entries.size() - 1))));
    }

    /** Like {@link #read(ScanFiles, ScanReading)}, for one of several scans in the case's only folder. */
    public static Scan read(ScanFiles files, DicomScan part, ScanReading reading) {
        return of(files, Slices.read(part, known(reading.plane())), reading, _ -> DeclaredUnit.of(part));
    }

    private static Optional<Plane> known(Plane plane) {
        return Optional.of(plane).filter(one -> one != Plane.NONE);
    }

    private static Scan of(
            ScanFiles files, Slices slices, ScanReading reading, IntFunction<DeclaredUnit> unitOfChannel) {
        Scan scan = new Scan(files, Optional.of(slices));
        List<Integer> numbers = List.copyOf(files.files().keySet());
        if (numbers.size() > 1 && numbers.size() != slices.channels().size()) {
            throw scan.mismatch("has several files, one of which has several channels. Use one file per channel");
        }
        for (int i = 0; i < slices.channels().size(); i++) {
            scan.addVolume(
                    numbers.size() > 1 ? numbers.get(i) : numbers.get(0) + i,
                    slices.channels().get(i),
                    reading.units() == DicomUnits.DECLARED ? unitOfChannel.apply(i) : new DeclaredUnit.Undeclared());
        }
        scan.requireNamesInStep();
        scan.dropConstantChannels();
        return scan;
    }

    /** A channel without a name, beside a name without a channel, shows that the names are numbered differently. */
    private void requireNamesInStep() {
        Set<Integer> named = files.channelNames().keySet();
        if (!named.containsAll(channels.keySet()) && !channels.keySet().containsAll(named)) {
            throw new DatasetException(
                    ErrorCode.DATASET_JSON_INVALID,
                    "Image " + files.first() + " has the channels " + channels.keySet() + ", but dataset.json names "
                            + files.channelNames()
                            + ", so channels would be dropped or confused. Give channel_names the"
                            + " numbers of the files: CASE_0000, or the first volume of a file, is \"0\".");
        }
    }

    /** A missing sequence is often filled with zeros. A scan that is constant as a whole is an empty image instead. */
    private void dropConstantChannels() {
        List<Integer> constant = channels.keySet().stream()
                .filter(number -> channels.get(number).isConstant())
                .toList();
        if (constant.size() < channels.size()) {
            constant.forEach(number -> constantChannels.add(nameOf(number)));
            channels.keySet().removeAll(constant);
        }
    }

    private void addPicture(int number, Path file) {
        StoredImage stored = ImageDecoder.read(file);
        RawImage image = stored.shown();
        isTurned |= !stored.orientation().isUpright();
        isFloat |= stored.isFloat();
        pictures.add(image);
        if (files.files().size() > 1
                && (image.channels() > 1 || image.height() != height() || image.width() != width())) {
            throw mismatch(
                    "has one file per channel, so all must be grey and of one size, but " + file + " is " + image);
        }
        IntensityWindow window = IntensityWindow.of(image);
        int[] histogram = image.histogram();
        IntSummaryStatistics range = IntStream.range(0, histogram.length)
                .filter(value -> histogram[value] > 0)
                .summaryStatistics();
        for (int c = 0; c < image.channels(); c++) {
            int first = c * height() * width();
            channels.put(
                    number + c,
                    new Channel(
                            z -> p -> image.at(first + p),
                            window,
                            image.ceiling(),
                            range.getMin(),
                            range.getMax(),
                            false,
                            image.channels() > 1,
                            new DeclaredUnit.Undeclared()));
        }
    }

    private void addVolume(int number, float[][] slices, DeclaredUnit unit) {
        double factor = unit.factor();
        for (int z = 0; factor != 1 && z < slices.length; z++) {
            for (int p = 0; p < slices[z].length; p++) {
                slices[z][p] = (float) (slices[z][p] * factor);
            }
        }
        Ranking values = Ranking.of(slices);
        PercentileWindow percentiles = PercentileWindow.of(values, height(), width(), slices);
        // The background, if there is one, stays distinct from the darkest tissue.
        float low = Float.isNaN(percentiles.background()) ? percentiles.low() : percentiles.background();
        int air = values.countUpTo(Math.nextDown((float) AIR_BELOW));
        float highest = values.count() == 0 ? Float.NaN : values.at(values.count() - 1);
        boolean hasAir = air >= MIN_AIR * slices.length * height() * width();
        var window = new IntensityWindow(low, percentiles.high());
        channels.put(
                number,
                new Channel(z -> p -> slices[z][p], window, 0, percentiles.floor(), highest, hasAir, false, unit));
    }

    public ScanFiles files() {
        return files;
    }

    /** The geometry and voxels; empty for a picture. */
    public Optional<Slices> volume() {
        return volume;
    }

    public int slices() {
        return volume.map(Slices::count).orElse(1);
    }

    public int height() {
        return volume.map(Slices::height).orElseGet(() -> pictures.get(0).height());
    }

    public int width() {
        return volume.map(Slices::width).orElseGet(() -> pictures.get(0).width());
    }

    /** The distances between slices, rows and columns: in mm for a volume, and 1 for a picture. */
    public double[] spacing() {
        return volume.map(grid -> new double[] {grid.sliceSpacing(), grid.rowSpacing(), grid.columnSpacing()})
                .orElse(new double[] {1, 1, 1});
    }

    /** The names of the channels: those of {@code dataset.json}, or else grey, R, G, B, CT, PET or a numbered name. */
    public List<String> channelNames() {
        if (isSinglePicture()) {
            return channels.size() == 1 ? Modality.GREY : Modality.RGB;
        }
        return channels.keySet().stream().map(this::nameOf).toList();
    }

    /** The channels with the normalisation that suits them: a CT window only for values that can be Hounsfield units. */
    public List<Modality> suggestedChannels() {
        List<String> names = channelNames();
        List<Modality> suggested = new ArrayList<>();
        for (Channel channel : channels.values()) {
            String name = names.get(suggested.size());
            suggested.add(suggested(channel, name));
        }
        return suggested;
    }

    private Modality suggested(Channel channel, String name) {
        if (channel.isCt(name)) {
            return Modality.parse(name + ":" + Modality.SOFT_TISSUE);
        }
        // A floating-point picture has lost its scale in decoding.
        if ((channel.isPet() || Modality.isQuantitative(name)) && !isFloat && !channel.isConstant()) {
            return channel.ceiling() == 255 ? Modality.parse(name + ":none") : channel.fixed(name);
        }
        return Modality.parse(name + ":percentile");
    }

    /** The names of the channels that count as missing because they are constant. No other method reports them. */
    public List<String> constantChannels() {
        return List.copyOf(constantChannels);
    }

    /** Whether this is a picture with nothing but noise. */
    public boolean isBlank() {
        return volume.isEmpty() && pictures.stream().allMatch(BlankPicture::isBlank);
    }

    /** The number of each channel, in the order of {@link #channelNames}. */
    public List<Integer> channelNumbers() {
        return List.copyOf(channels.keySet());
    }

    /** Whether this is one grey or RGB picture whose channels have no other names. */
    private boolean isSinglePicture() {
        return pictures.size() == 1
                && (channels.size() > 1 || files.channelNames().isEmpty() || namesRgb());
    }

    private boolean namesRgb() {
        return files.channelNames().size() == 3
                && files.channelNames().getOrDefault(0, "").matches("(?i)r(ed)?|rgb.*");
    }

    /** Whether the only channel has no name and is therefore called CT if it could be one. */
    private boolean isUnnamedCt() {
        return onlyUnnamedChannel().filter(channel -> channel.isCt("")).isPresent();
    }

    private Optional<Channel> onlyUnnamedChannel() {
        int number = channels.firstKey();
        return channels.size() + constantChannels.size() == 1
                        && !files.channelNames().containsKey(number)
                ? Optional.of(channels.get(number))
                : Optional.empty();
    }

    private String nameOf(int number) {
        if (onlyUnnamedChannel().filter(Channel::isPet).isPresent()) {
            return "PET";
        }
        return isUnnamedCt() ? "CT" : files.channelName(number);
    }

    /**
     * Finds the run's channels in this scan: by name if it has names, otherwise by number.
     *
     * @return for each of the run's channels its position among {@link #channelNames}, or -1 if the scan lacks it
     * @throws DatasetException ADG-210 if the scan has none of them, or its kind or units do not fit the run
     */
    public int[] positionsOf(DatasetSettings run) {
        List<String> wanted = Modality.names(run.channels());
        List<Integer> numbers = List.copyOf(channels.keySet());
        int[] positions;
        if (numbers.size() == 1 && (run.isRgb() || wanted.equals(Modality.GREY))) {
            positions = ChannelMatcher.asPicture(wanted.size());
        } else if (!constantChannels.isEmpty() && wanted.containsAll(channelNames())) {
            // A channel that is constant in all cases leaves a gap in the run's numbered names.
            positions = ChannelMatcher.byName(channelNames(), wanted);
        } else if (files.channelNames().isEmpty() || isSinglePicture()) {
            positions = ChannelMatcher.byNumber(numbers, constantChannels.size(), wanted.size());
        } else {
            positions = ChannelMatcher.byName(channelNames(), wanted);
        }
        if (Arrays.stream(positions).allMatch(position -> position == ChannelMatcher.MISSING)) {
            throw mismatch("has the channels " + channelNames() + ", but the run has " + wanted
                    + ". Name the channels in a dataset.json, or use a run with --image-channels "
                    + String.join(",", channelNames()));
        }
        if (run.hasVolumes() && volume.isEmpty()) {
            throw mismatch("is a picture, which has no pixel spacing, but the run is on volumes. Use volumes");
        }
        for (int c = 0; c < positions.length; c++) {
            if (positions[c] >= 0) {
                if (run.dicomUnits() == DicomUnits.IGNORED
                        && channels.get(numbers.get(positions[c])).isPet()) {
                    throw new IllegalStateException(
                            "The scan was converted to SUV, and not read with the run's settings");
                }
                requireUnit(
                        channels.get(numbers.get(positions[c])), run.channels().get(c), run.hasVolumes());
            }
        }
        return positions;
    }

    private void requireUnit(Channel channel, Modality wanted, boolean isVolumeRun) {
        if (wanted.isCt() && !channel.isCt("CT")) {
            throw mismatch((channel.mayBeCt() ? "has neither fat nor air" : "is MR or PET")
                    + ", so it is not in Hounsfield units, as the run's channel " + wanted
                    + " requires. Use CT volumes in HU, or a run with --image-channels " + wanted.name()
                    + ":percentile");
        }
        if (wanted.isFixed() && isFloat) {
            throw mismatch("is a floating-point picture, whose scale is not kept. Save it with 16 bits or as a volume");
        }
        if (wanted.isFixed() && !channel.isConstant()) {
            Modality own = channel.fixed(wanted.name());
            if (wanted.differsInUnit(own)
                    || (channel.isCt(wanted.name()) && channel.hasAir() && wanted.low() > AIR_BELOW)) {
                throw mismatch("has values of about " + own.range(" to ")
                        + ", which suggests another unit than that of the run's" + " channel " + wanted
                        + ". Convert all cases to one unit, or use a run with --image-channels " + wanted.name()
                        + ":percentile");
            }
        }
        if (isVolumeRun && isUnnamedCt() && !wanted.isCt() && !wanted.name().equalsIgnoreCase("CT")) {
            throw mismatch("looks like CT, but the run's channel is " + wanted
                    + ". Use a run with --image-channels CT, or name the channel in a dataset.json");
        }
        if (wanted.normalization() == Modality.Normalization.NONE && volume.isPresent()) {
            throw mismatch("is a volume, which has no fixed range of values. Use a run with --image-channels "
                    + wanted.name() + ":percentile");
        }
    }

    private DatasetException mismatch(String what) {
        return new DatasetException(ErrorCode.CHANNEL_MISMATCH, "Image " + files.first() + " " + what + ".");
    }

    /** The size of a slice at the run's scale, before padding. */
    public Resize scaled(DatasetSettings run) {
        return run.scaled(height(), width(), spacing()[1], spacing()[2]);
    }

    /** The size of a slice in a data set: at the run's spacing if the run is on volumes, and otherwise in its own pixels. */
    public Resize exported(DatasetSettings run) {
        if (run.hasVolumes()) {
            return scaled(run);
        }
        double pixel = Math.min(spacing()[1], spacing()[2]);
        return new Resize(
                (int) Math.round(height() * spacing()[1] / pixel), (int) Math.round(width() * spacing()[2] / pixel));
    }

    /**
     * Normalises and resamples the slices on demand. This is the only place where real intensities are normalised.
     *
     * @return for each slice number [C, H, W] in [-1, 1], with the run's channels and the given size; a missing channel is -1
     * @throws DatasetException see {@link #positionsOf}
     */
    public IntFunction<FloatTensor> normalized(DatasetSettings run, Resize size) {
        int[] positions = positionsOf(run);
        List<Channel> own = List.copyOf(channels.values());
        List<IntFunction<FloatTensor>> normalized = IntStream.range(0, positions.length)
                .<IntFunction<FloatTensor>>mapToObj(c -> positions[c] < 0
                        ? _ -> size.of(height(), width(), _ -> -1)
                        : normalized(own.get(positions[c]), run.channels().get(c), run, size))
                .toList();
        return z -> FloatTensor.concatRows(
                normalized.stream().map(channel -> channel.apply(z)).toList());
    }

    private IntFunction<FloatTensor> normalized(Channel channel, Modality modality, DatasetSettings run, Resize size) {
        if (run.resampling() == Resampling.LINEAR || !modality.hasUnit()) {
            return z -> run.resampling().of(height(), width(), channel.normalized(z, modality, run.mapping()), size);
        }
        IntensityCurve curve = run.mapping().of(modality);
        return z -> {
            IntToDoubleFunction raw = channel.slices().apply(z);
            FloatTensor units = size.of(height(), width(), p -> curve.clipped(raw.applyAsDouble(p)), run.resampling());
            return FloatTensor.generate(p -> curve.normalized(units.at(p)), units.shape());
        };
    }

    /** Resamples a slice of the channel at one of the {@link #positionsOf} to [1, H, W], without any mapping or clipping. */
    public FloatTensor inOwnUnit(int position, int z, Resize size, Resampling resampling) {
        return size.of(
                height(),
                width(),
                List.copyOf(channels.values()).get(position).slices().apply(z),
                resampling);
    }

    /** The channels of a slice on its own grid, by name, normalised as in the given {@link #suggestedChannels}. */
    public Map<String, IntToDoubleFunction> normalizedSlice(int z, List<Modality> suggested) {
        Map<String, IntToDoubleFunction> slice = new TreeMap<>();
        List<Channel> own = List.copyOf(channels.values());
        for (int c = 0; c < own.size(); c++) {
            // Stored profiles of classes have this scale, whatever the mapping of their run.
            slice.put(
                    suggested.get(c).name(),
                    own.get(c).normalized(z, suggested.get(c), IntensityMapping.PIECEWISE_LINEAR));
        }
        return slice;
    }

    /** The approximate fraction of a volume that lies inside the body; 0 for a picture. */
    public double bodyShare() {
        return volume.isPresent() ? ScanBody.share(this) : 0;
    }

    /** Whether a volume's labels, given by row-major position, lie in what looks like the air around a body. */
    public boolean hasLabelsInAir(IntUnaryOperator labels) {
        return volume.isPresent() && ScanBody.hasLabelsInAir(this, labels);
    }

    /** The raw values of one slice in row-major order, for the channel at this position among {@link #channelNames}. */
    public IntToDoubleFunction rawSlice(int position, int z) {
        return channels.get(channelNumbers().get(position)).slices().apply(z);
    }

    /** The raw values of a channel at row-major positions in the stacked slices. */
    float[] values(int number, int[] positions) {
        IntFunction<IntToDoubleFunction> slices = channels.get(number).slices();
        IntToDoubleFunction slice = slices.apply(0);
        int first = 0;
        int area = height() * width();
        float[] values = new float[positions.length];
        for (int i = 0; i < values.length; i++) {
            if (positions[i] < first || positions[i] >= first + area) {
                slice = slices.apply(positions[i] / area);
                first = positions[i] / area * area;
            }
            values[i] = (float) slice.applyAsDouble(positions[i] - first);
        }
        return values;
    }

    /** The mean of a channel at some voxels, above the lower end of its window; empty for CT, whose signal cannot fade. */
    OptionalDouble meanSignal(int number, int[] positions) {
        Channel channel = channels.get(number);
        if (channel.isCt(nameOf(number))) {
            return OptionalDouble.empty();
        }
        IntensityWindow window = channel.window();
        float[] values = values(number, positions);
        return IntStream.range(0, values.length)
                .mapToDouble(i -> window.of(values[i]) + 1)
                .average();
    }

    /** The raw value that separates tissue from air in a channel, whatever window a run applies. */
    double tissueThreshold(int number) {
        Channel channel = channels.get(number);
        if (channel.isCt(nameOf(number))) {
            // An export may have clipped air to a higher value.
            return Math.max(TISSUE_ABOVE, channel.lowest());
        }
        IntensityWindow window = channel.window();
        return window.low() + (BodyMask.TISSUE + 1) / 2 * (window.high() - window.low());
    }

    /** An image for statistics: the first picture, or the first channel of a volume with its slices stacked. */
    public RawImage preview() {
        if (volume.isEmpty()) {
            return pictures.get(files.files().headMap(channels.firstKey()).size());
        }
        Channel first = channels.get(channels.firstKey());
        int area = height() * width();
        List<IntToDoubleFunction> slices =
                IntStream.range(0, slices()).mapToObj(first.slices()).toList();
        return RawImage.grey(
                slices() * height(),
                width(),
                8,
                p -> EightBit.level(first.window().of(slices.get(p / area).applyAsDouble(p % area))));
    }

    /** A hash of the spacing, and of the names and values of all channels. It is not cryptographic. */
    public int contentHash() {
        int hash = Objects.hash(channelNames(), Arrays.hashCode(spacing()));
        int area = height() * width();
        for (Channel channel : channels.values()) {
            for (int z = 0; z < slices(); z++) {
                IntToDoubleFunction slice = channel.slices().apply(z);
                for (int p = 0; p < area; p++) {
                    hash = 31 * Integer.rotateLeft(hash, 5) + Double.hashCode(slice.applyAsDouble(p));
                }
            }
        }
        return hash;
    }

    /** Whether an EXIF orientation was applied. */
    public boolean isTurned() {
        return isTurned;
    }

    /** Whether a picture had floating-point samples. */
    public boolean isFloat() {
        return isFloat;
    }

    /**
     * One channel.
     *
     * @param slices the raw values by slice and row-major position
     * @param ceiling the maximum of a picture's bit depth
     * @param lowest the minimum; NaN if there is no finite value
     */
    private record Channel(
            IntFunction<IntToDoubleFunction> slices,
            IntensityWindow window,
            int ceiling,
            float lowest,
            float highest,
            boolean hasAir,
            boolean isColour,
            DeclaredUnit unit) {

        /** Whether the values are Hounsfield units: fat confirms a header or the name CT, and a name that leaves it open needs air. */
        boolean isCt(String name) {
            boolean isCalledCt = switch (unit) {
                case DeclaredUnit.Hounsfield _ -> true;
                case DeclaredUnit.Signal _, DeclaredUnit.Uptake _ -> false;
                case DeclaredUnit.Undeclared _ ->
                    name.matches("(?i)CT(_\\d)?") || (hasAir && name.matches("(?i).*ct.*|channel\\d|"));
            };
            return isCalledCt && lowest < FAT_BELOW && (hasAir || window.high() < MAX_HOUNSFIELD);
        }

        boolean mayBeCt() {
            return switch (unit) {
                case DeclaredUnit.Hounsfield _, DeclaredUnit.Undeclared _ -> true;
                case DeclaredUnit.Signal _, DeclaredUnit.Uptake _ -> false;
            };
        }

        boolean isPet() {
            return switch (unit) {
                case DeclaredUnit.Uptake _ -> true;
                case DeclaredUnit.Hounsfield _, DeclaredUnit.Signal _, DeclaredUnit.Undeclared _ -> false;
            };
        }

        boolean isConstant() {
            return Float.isNaN(lowest) || lowest == highest;
        }

        /** The fixed range that suits this case alone. A sparse channel has an empty window. */
        Modality fixed(String name) {
            return window.high() > window.low()
                    ? Modality.fixed(name, window.low(), window.high())
                    : Modality.fixed(name, lowest, highest);
        }

        IntToDoubleFunction normalized(int z, Modality modality, IntensityMapping mapping) {
            IntToDoubleFunction raw = slices.apply(z);
            if (modality.hasUnit()) {
                IntensityCurve curve = mapping.of(modality);
                return p -> curve.normalized(raw.applyAsDouble(p));
            }
            IntensityWindow linear = windowFor(modality, mapping);
            return p -> linear.of(raw.applyAsDouble(p));
        }

        private IntensityWindow windowFor(Modality modality, IntensityMapping mapping) {
            if (modality.normalization() == Modality.Normalization.NONE) {
                return new IntensityWindow(0, ceiling);
            }
            // A deeper picture seldom fills its range, and a factor alone keeps its colours too.
            return isColour && mapping == IntensityMapping.SMOOTH
                    ? new IntensityWindow(0, ceiling == 255 ? ceiling : window.high())
                    : window;
        }
    }
}
