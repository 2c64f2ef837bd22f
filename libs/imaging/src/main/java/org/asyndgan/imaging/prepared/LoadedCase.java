package org.asyndgan.imaging.prepared;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.file.ImageHeader;
import org.asyndgan.imaging.file.Orientation;
import org.asyndgan.imaging.file.StoredImage;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.labels.LabelReader;
import org.asyndgan.imaging.labels.PictureFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.layout.Structures;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.scan.ScanReading;
import org.asyndgan.imaging.volume.FileFormats;
import org.asyndgan.imaging.volume.Plane;

/**
 * A decoded case at native resolution.
 *
 * @param label the label values, not class indices, with the slices of a volume stacked: [slices · H, W]
 * @param storedValues the values in the label file, before any mapping
 * @param ignored the positions in the label that are not annotated; their value is 0
 * @param hosts the values that are not annotated in this case, each with the value that its pixels have instead
 * @param hiddenSegments the named structures whose class has lost all its pixels to others
 * @param isMatchedByIndex whether the header of the label is disregarded
 * @param isTurned whether an EXIF orientation was applied to either file
 * @param isWhiteZero whether the label is a WhiteIsZero TIFF
 */
public record LoadedCase(
        CaseFiles file,
        Scan scan,
        RawImage label,
        List<Integer> storedValues,
        BitSet ignored,
        Map<Integer, Integer> hosts,
        List<String> hiddenSegments,
        boolean isMatchedByIndex,
        boolean isTurned,
        boolean isWhiteZero) {

    /** Like {@link #read(SiteFolder, CaseFiles, LabelReader, ScanReading)}, for a case that belongs to no run. */
    public static LoadedCase read(SiteFolder site, CaseFiles file, LabelReader labels, Plane plane) {
        return read(site, file, labels, ScanReading.in(plane));
    }

    /**
     * Decodes the image and the label.
     *
     * @throws org.asyndgan.base.CodedException ADG-205 if their grids differ; ADG-206 or 215 if one is invalid
     */
    public static LoadedCase read(SiteFolder site, CaseFiles file, LabelReader labels, ScanReading reading) {
        return SizeLimits.withinHeap(file.image(), () -> decode(site, file, labels, reading));
    }

    private static LoadedCase decode(SiteFolder site, CaseFiles file, LabelReader labels, ScanReading reading) {
        boolean isLabelAPicture = FileFormats.hasPictureExtension(file.label());
        if (file.scan().isVolume()) {
            // A damaged DICOM picture passes for a volume, so its own error comes first.
            Scan scan = Scan.read(file.scan(), reading);
            if (isLabelAPicture) {
                throw new DatasetException(
                        ErrorCode.SIZE_MISMATCH,
                        "Image " + file.image() + " is a volume, but its label " + file.label()
                                + " is a picture. Save both in the same format. A DICOM file is a picture if it is a"
                                + " radiograph, or a frame without a position that is not CT, MR or PET.");
            }
            RawImage label = scan.volume()
                    .orElseThrow()
                    .labels(
                            file.label(),
                            Structures.values(file, site.description()),
                            site.description().overlapValues(),
                            site.description().matchesLabelsByIndex());
            return mapped(site, file, scan, label, scan.volume().orElseThrow().hiddenSegments(), false, false);
        }
        if (PictureFolder.isOne(file.label())) {
            PictureFolder structures = PictureFolder.of(file.label());
            structures.files().forEach(label -> requireSameSize(file.image(), label));
            Scan scan = Scan.read(file.scan(), reading);
            var merged = structures.merge(
                    Structures.values(file, site.description()),
                    site.description().overlapValues(),
                    scan.height(),
                    scan.width());
            return mapped(site, file, scan, merged.label(), merged.hidden(), scan.isTurned(), false);
        }
        if (!isLabelAPicture) {
            // A clip passes for a picture, so its own error comes first.
            ImageDecoder.header(file.image());
            throw new DatasetException(
                    ErrorCode.SIZE_MISMATCH,
                    "Image " + file.image() + " is a picture, but its label " + file.label()
                            + " is a volume. Save the label as PNG or TIFF, or both as volumes.");
        }
        requireSameSize(file.image(), file.label());
        Scan scan = Scan.read(file.scan(), reading);
        StoredImage stored = ImageDecoder.read(file.label());
        boolean isTurned = scan.isTurned() || !stored.orientation().isUpright();
        return mapped(
                site, file, scan, labels.unmapped(stored, file.label()), List.of(), isTurned, stored.isWhiteZero());
    }

    private static LoadedCase mapped(
            SiteFolder site,
            CaseFiles file,
            Scan scan,
            RawImage original,
            List<String> hiddenSegments,
            boolean isTurned,
            boolean isWhiteZero) {
        LabelMapping mapping = site.labelMapping();
        RawImage label = mapping.apply(original);
        Map<Integer, Integer> hosts = mapping.hosts();
        if (!hosts.isEmpty()) {
            int[] histogram = label.histogram();
            hosts.keySet().removeIf(value -> value < histogram.length && histogram[value] > 0);
            // A lesion in an organ that is not annotated either is part of the background.
            hosts.replaceAll((value, host) -> hosts.containsKey(host) ? 0 : host);
        }
        int[] counts = original.histogram();
        List<Integer> stored = IntStream.range(0, counts.length)
                .filter(value -> counts[value] > 0)
                .boxed()
                .toList();
        return new LoadedCase(
                file,
                scan,
                label,
                stored,
                mapping.ignored(original, scan.slices()),
                hosts,
                hiddenSegments,
                site.description().matchesLabelsByIndex(),
                isTurned,
                isWhiteZero);
    }

    /** Compares the sizes in the headers before decoding, because the memory estimate assumes that they match. */
    private static void requireSameSize(Path imageFile, Path labelFile) {
        ImageHeader image = ImageDecoder.header(imageFile);
        ImageHeader label = ImageDecoder.header(labelFile);
        if (image.height() != label.height() || image.width() != label.width()) {
            throw new DatasetException(
                    ErrorCode.SIZE_MISMATCH,
                    "Image " + imageFile + " is " + image.width() + " x " + image.height() + " pixels"
                            + turned(image.orientation()) + ", but its label " + labelFile + " is " + label.width()
                            + " x " + label.height() + turned(label.orientation()) + ". Export both at the same size.");
        }
    }

    private static String turned(Orientation orientation) {
        return orientation.isUpright() ? "" : " after applying EXIF orientation " + orientation.tag();
    }

    /** What the {@link #classes} leave open. A value that is not in the table needs no annotation. */
    public Unlabelled unlabelled(ClassTable table) {
        Map<Integer, Integer> ofClasses = new TreeMap<>();
        hosts.forEach((value, host) -> ofClasses.put(
                table.values().indexOf(value), Math.max(0, table.values().indexOf(host))));
        ofClasses.remove(-1);
        return new Unlabelled(
                ofClasses,
                ignored.isEmpty()
                        ? null
                        : LabelMap.generate(label.height(), label.width(), 2, p -> ignored.get(p) ? 1 : 0));
    }

    /** The classes of all slices, stacked; fails with ADG-207 if a label value is not in the table. */
    public LabelMap classes(ClassTable table) {
        return table.read(label, file.label().toString());
    }
}
