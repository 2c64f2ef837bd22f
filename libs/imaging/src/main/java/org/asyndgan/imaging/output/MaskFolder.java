package org.asyndgan.imaging.output;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.labels.LabelReader;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.IntensityCurve;
import org.asyndgan.imaging.scan.ScanFiles;
import org.asyndgan.imaging.volume.FileFormats;
import org.asyndgan.imaging.volume.Slices;

/** A folder of label files without images. They are read at the scale of a run, and their images are written on their own grids. */
public final class MaskFolder {

    /** A field of view that is this many times smaller than the run's suggests a wrong spacing or unit. */
    private static final int MAX_SHORTFALL = 4;

    /** A field of view that is up to this many times larger than the run's is reduced to fit. */
    private static final double MAX_EXCESS = 1.5;

    private final List<Path> files;
    private final LabelMapping mapping;
    private final LabelReader pictures;
    private final double sliceSpacing;

    /**
     * Lists the files; fails with ADG-203 if the folder cannot be read, or ADG-716 if it has no masks.
     *
     * @param sliceSpacing the run's, in mm; 0 keeps each file's slices
     */
    public MaskFolder(Path folder, LabelMapping mapping, double sliceSpacing) {
        this.sliceSpacing = sliceSpacing;
        this.files = Listing.all(folder).stream()
                .filter(entry -> ScanFiles.baseName(entry).isPresent())
                .toList();
        if (files.isEmpty()) {
            throw misfit(folder, "contains no masks. Add label files as " + FileFormats.names());
        }
        if (mapping.declaresPartialLabels()) {
            throw misfit(
                    folder,
                    "must have complete masks, because the images show exactly what they label. Remove ignore and unlabelled from --label-map");
        }
        this.mapping = mapping;
        this.pictures = LabelReader.of(files, mapping);
    }

    /** The label files, in the order of their names. */
    public List<Path> files() {
        return files;
    }

    /**
     * The names of this many cases, for which the files are used in turn: each file's own, and from the second round on
     * with the round's number.
     *
     * @throws DatasetException ADG-716 if two cases would have the same name
     */
    public List<String> caseNames(int count) {
        Set<String> names = new LinkedHashSet<>();
        for (int number = 0; number < count; number++) {
            Path file = files.get(number % files.size());
            String name = ScanFiles.baseName(file).orElseThrow()
                    + (number < files.size() ? "" : "-v" + (number / files.size() + 1));
            if (!names.add(name)) {
                throw misfit(file, "would be written as the case " + name + ", like another mask. Rename one of them");
            }
        }
        return List.copyOf(names);
    }

    /**
     * Resamples all of a file to the run's grid, and centres it there. The result has no body class.
     *
     * @throws org.asyndgan.base.CodedException ADG-207 for an unknown label value, ADG-716 if the geometry does not fit or labels would be lost
     */
    public Fitted read(Path file, ClassTable classes, DatasetSettings run) {
        if (FileFormats.isPicture(file) == run.hasVolumes()) {
            String kind = run.hasVolumes() ? "volumes" : "pictures";
            throw misfit(file, "cannot be used, because the generator makes " + kind + ". Save the masks as " + kind);
        }
        if (!run.hasVolumes()) {
            LabelMap labels = picture(file, classes);
            CaseMask mask = fitted(
                    file, labels, List.of(labels), run.scaled(labels.height(), labels.width(), 1, 1), run.imageSize());
            return new Fitted(
                    mask,
                    List.of(0),
                    (double) labels.width() / mask.fieldOfView().width());
        }
        Slices grid = Slices.read(List.of(file), Optional.of(run.plane()));
        double ratio = sliceSpacing > 0 && grid.count() > 1 ? grid.sliceSpacing() / sliceSpacing : 1;
        if (Math.max(ratio, 1 / ratio) > Resize.MAX_STRETCH) {
            throw misfit(
                    file,
                    "has slices " + (float) grid.sliceSpacing() + " mm apart, but the generator's are " + sliceSpacing
                            + ". Correct its spacing");
        }
        LabelMap labels = volume(file, grid, classes);
        GeneratedSlices generated = generated(grid, labels);
        List<LabelMap> slices = new LazyList<>(
                generated.sources().size(),
                i -> labels.slice(generated.sources().get(i), grid.height()));
        Resize scaled = run.scaled(grid.height(), grid.width(), grid.rowSpacing(), grid.columnSpacing());
        CaseMask mask = fitted(file, labels, slices, scaled, run.imageSize());
        double inPlane = Math.max(
                (double) grid.width() / mask.fieldOfView().width(),
                (double) grid.height() / mask.fieldOfView().height());
        return new Fitted(mask, generated.places(), Math.max(inPlane, 1 / ratio));
    }

    private GeneratedSlices generated(Slices grid, LabelMap labels) {
        return GeneratedSlices.of(
                new LazyList<>(grid.count(), z -> labels.slice(z, grid.height())), grid.sliceSpacing(), sliceSpacing);
    }

    private LabelMap picture(Path file, ClassTable classes) {
        return classes.read(pictures.numbers(ImageDecoder.read(file), file), file.toString());
    }

    private LabelMap volume(Path file, Slices grid, ClassTable classes) {
        Map<String, Integer> segments = new HashMap<>();
        classes.names().forEach((value, name) -> segments.put(name, value));
        return classes.read(mapping.apply(grid.labels(file, segments)), file.toString());
    }

    private static CaseMask fitted(Path file, LabelMap original, List<LabelMap> slices, Resize scaled, int side) {
        int longer = Math.max(scaled.height(), scaled.width());
        if (longer > MAX_EXCESS * side || (long) MAX_SHORTFALL * longer < side) {
            throw misfit(
                    file,
                    "is " + scaled.width() + " x " + scaled.height()
                            + " pixels at the generator's scale, whose images are " + side + " x " + side
                            + ". Correct its spacing, or give it the field of view of the sites' images");
        }
        double scale = Math.min(1, (double) side / longer);
        Resize size = new Resize((int) Math.max(1, Math.round(scale * scaled.height())), (int)
                Math.max(1, Math.round(scale * scaled.width())));
        var view = FieldOfView.of(new Resize(slices.get(0).height(), original.width()), size, side);
        CaseMask mask = CaseMask.generate(slices.size(), z -> view.in(side).around(size.of(slices.get(z))))
                .within(view);
        int[] areas = original.histogram();
        if (IntStream.range(1, areas.length).anyMatch(k -> areas[k] > 0 && !mask.contains(k))) {
            throw misfit(file, "has a class that is too small for the generator's spacing. Enlarge or remove it");
        }
        return mask;
    }

    /**
     * Writes a case with the size, orientation and position of a file, and with its label values, pixel for pixel.
     *
     * @param images the slices that were generated for the result of {@link #read}, each [C, H, W] without padding
     */
    public void write(
            Path file,
            List<FloatTensor> images,
            ClassTable classes,
            DatasetSettings run,
            CaseWriter writer,
            String name)
            throws IOException {
        if (!run.hasVolumes()) {
            LabelMap labels = picture(file, classes);
            writer.picture(
                    name,
                    run.resampling().of(images.get(0), new Resize(labels.height(), labels.width())),
                    classes.valuesOf(labels),
                    run.isRgb());
            return;
        }
        Slices grid = Slices.read(List.of(file), Optional.of(run.plane()));
        Resize size = new Resize(grid.height(), grid.width());
        LabelMap labels = volume(file, grid, classes);
        GeneratedSlices generated = generated(grid, labels);
        int area = grid.height() * grid.width();
        List<IntensityCurve> curves =
                run.channels().stream().map(run.mapping()::of).toList();
        Map<Integer, float[][]> channels = new TreeMap<>();
        for (int z = 0; z < grid.count(); z++) {
            FloatTensor image = run.resampling().of(generated.image(images, z), size);
            for (int c = 0; c < image.dim(0); c++) {
                float[] voxels = new float[area];
                for (int p = 0; p < area; p++) {
                    voxels[p] = curves.get(c).exported(image.at(c * area + p));
                }
                channels.computeIfAbsent(c, first -> new float[grid.count()][])[z] = voxels;
            }
        }
        writer.volume(name, grid, channels, p -> classes.values().get(labels.at(p)));
    }

    private static DatasetException misfit(Path path, String problem) {
        return new DatasetException(ErrorCode.MASK_MISFIT, path + " " + problem + ".");
    }

    /**
     * A file's labels at the run's scale.
     *
     * @param places for each slice, its index at the run's slice spacing. An index repeats where a thin structure needs a slice of its own
     * @param enlargement the largest factor, along any axis, by which the image must be enlarged to the file's grid
     */
    public record Fitted(CaseMask labels, List<Integer> places, double enlargement) {

        /** The number of slices at the run's spacing. */
        public int depth() {
            return places.getLast() + 1;
        }
    }
}
