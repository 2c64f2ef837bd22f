package org.asyndgan.imaging.dataset;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.volume.Listing;
import org.asyndgan.imaging.volume.Slices;

/** A folder of label files without images, which are read at the scale of a run. */
public final class MaskFolder {

    /** A field of view that differs more from the run's suggests a wrong spacing or unit. */
    private static final int MAX_RATIO = 4;

    private final List<Path> files;
    private final LabelMapping mapping;
    private final LabelReader pictures;

    /** Lists the files; fails with ADG-201 if the folder cannot be read, or ADG-716 if it has no masks. */
    public MaskFolder(Path folder, LabelMapping mapping) {
        this.files = Listing.all(folder).stream()
                .filter(entry -> ScanFiles.baseName(entry).isPresent())
                .toList();
        if (files.isEmpty()) {
            throw misfit(folder, "contains no masks. Add label files as " + ScanFiles.FORMATS);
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
     * Resamples a file to the run's grid, and centres it there. The result has no body class.
     *
     * @param sliceSpacing in mm; 0 keeps the file's slices
     * @throws org.asyndgan.base.CodedException ADG-207 for an unknown label value, ADG-716 if the geometry does not fit or labels would be lost
     */
    public CaseMask read(Path file, ClassTable classes, DatasetSettings run, double sliceSpacing) {
        if (SiteFolder.isImage(file) == run.hasVolumes()) {
            String kind = run.hasVolumes() ? "volumes" : "pictures";
            throw misfit(file, "cannot be used, because the generator makes " + kind + ". Save the masks as " + kind);
        }
        if (!run.hasVolumes()) {
            LabelMap labels = classes.read(pictures.numbers(ImageDecoder.read(file), file), file.toString());
            return fitted(
                    file, labels, List.of(labels), run.scaled(labels.height(), labels.width(), 1, 1), run.imageSize());
        }
        Slices grid = Slices.read(List.of(file), Optional.of(run.plane()));
        double ratio = sliceSpacing > 0 && grid.count() > 1 ? grid.sliceSpacing() / sliceSpacing : 1;
        if (Math.max(ratio, 1 / ratio) > Resize.MAX_STRETCH) {
            throw misfit(
                    file,
                    "has slices " + (float) grid.sliceSpacing() + " mm apart, but the generator's are " + sliceSpacing
                            + ". Correct its spacing");
        }
        Map<String, Integer> segments = new HashMap<>();
        classes.names().forEach((value, name) -> segments.put(name, value));
        LabelMap labels = classes.read(mapping.apply(grid.labels(file, segments)), file.toString());
        List<LabelMap> slices = new LazyList<>(grid.count(), z -> labels.slice(z, grid.height()));
        return fitted(
                file,
                labels,
                sliceSpacing > 0 ? Resize.slices(slices, grid.sliceSpacing(), sliceSpacing) : slices,
                run.scaled(grid.height(), grid.width(), grid.rowSpacing(), grid.columnSpacing()),
                run.imageSize());
    }

    private static CaseMask fitted(Path file, LabelMap original, List<LabelMap> slices, Resize size, int side) {
        int longer = Math.max(size.height(), size.width());
        String sizes = "is " + size.width() + " x " + size.height()
                + " pixels at the generator's scale, whose images are " + side + " x " + side;
        if (Math.max(longer, side) > (long) MAX_RATIO * Math.min(longer, side)) {
            throw misfit(file, sizes + ". Correct its spacing, or give it the field of view of the sites' images");
        }
        CaseMask mask = CaseMask.generate(slices.size(), z -> {
            LabelMap whole = new Frame(size.height(), size.width(), side).around(size.of(slices.get(z)));
            LabelMap middle = Crop.centred(whole.height(), whole.width(), side).of(whole);
            if (middle.size() - middle.histogram()[0] < whole.size() - whole.histogram()[0]) {
                throw misfit(file, sizes + ", and has labels outside that square. Crop it around them");
            }
            return middle;
        });
        int[] areas = original.histogram();
        if (IntStream.range(1, areas.length).anyMatch(k -> areas[k] > 0 && !mask.contains(k))) {
            throw misfit(file, "has a class that is too small for the generator's spacing. Enlarge or remove it");
        }
        return mask;
    }

    private static DatasetException misfit(Path path, String problem) {
        return new DatasetException(ErrorCode.MASK_MISFIT, path + " " + problem + ".");
    }
}
