package org.asyndgan.imaging.reference;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dataset.DatasetSettings;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.dataset.Scan;
import org.asyndgan.imaging.dataset.ScanFiles;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.volume.Listing;
import org.asyndgan.imaging.volume.VolumeFiles;

/**
 * One reference scan in a run's plane and spacing.
 *
 * @param voxelHash see {@link Scan#channelHashes}
 * @param spacing the native distances between slices, rows and columns, in µm
 * @param slices those that show a body, with the classes background, body and the {@link TissueBands}
 */
public record ReferenceScan(Path file, String voxelHash, List<Long> spacing, List<LabelMap> slices) {

    /** Bounds the memory, at one byte per pixel. */
    private static final long MAX_PIXELS = 1 << 26;

    /** A volume with fewer distinct values is a label map. */
    private static final int MIN_VALUES = 16;

    /**
     * Reads the volumes of a folder one at a time, in the order of their names.
     *
     * @param channel the run's channel that they resemble
     * @throws CodedException ADG-224 if the folder or a scan is not a valid reference, ADG-225 if only one of scan and
     *     channel is CT, ADG-630 or ADG-635 if a file is damaged
     */
    public static List<ReferenceScan> readAll(Path folder, DatasetSettings run, int channel) {
        List<ReferenceScan> scans = new ArrayList<>();
        long pixels = 0;
        for (ScanFiles files : list(folder)) {
            ReferenceScan scan =
                    of(Scan.read(files, run.plane()), run, run.channels().get(channel));
            pixels += scan.slices.stream().mapToLong(LabelMap::size).sum();
            if (pixels > MAX_PIXELS) {
                throw invalid(
                        folder,
                        "has more than 64 megapixels at the run's spacing. Keep " + scans.size() + " of its scans");
            }
            scans.add(scan);
        }
        return scans;
    }

    private static Collection<ScanFiles> list(Path folder) {
        if (!Files.isDirectory(folder) || !Files.isReadable(folder)) {
            throw invalid(folder, "is not a readable folder. Pass a folder of volumes");
        }
        List<Path> entries = Listing.all(folder);
        boolean isImagesOfSite = Listing.name(folder).startsWith("images") && hasLabels(folder.resolve(".."));
        if (isImagesOfSite || hasLabels(folder) || entries.stream().anyMatch(ReferenceScan::hasLabels)) {
            throw invalid(
                    folder,
                    "is labelled data, as a site has it. The synthetic images show the references' anatomy, so use"
                            + " unlabelled scans that are public or the centre's own");
        }
        List<Path> volumes = entries.stream()
                .filter(entry ->
                        !SiteFolder.isImage(entry) && ScanFiles.baseName(entry).isPresent())
                .toList();
        if (volumes.isEmpty()) {
            throw invalid(folder, "contains no volumes. Add scans as " + VolumeFiles.FORMATS);
        }
        // A single name that ends in _0000 starts a numbering of scans; several are nnU-Net's first channels.
        long firstChannels = volumes.stream()
                .filter(volume -> Listing.name(volume).contains("_0000."))
                .count();
        return ScanFiles.group(volumes, name -> firstChannels > 1, Map.of()).values();
    }

    private static boolean hasLabels(Path folder) {
        return Files.isDirectory(folder.resolve("labels")) || Files.isDirectory(folder.resolve("labelsTr"));
    }

    private static ReferenceScan of(Scan scan, DatasetSettings run, Modality channel) {
        Path file = scan.files().first();
        requireOneImage(scan);
        if (scan.volume().orElseThrow().plane() != run.plane()) {
            throw invalid(file, "is a stack in another plane than the run's, " + run.plane() + ". Remove it");
        }
        if (scan.suggestedChannels().get(0).isCt() != channel.isCt()) {
            throw new CodedException(
                    ErrorCode.REFERENCE_MISFIT,
                    "Reference " + file + (channel.isCt() ? " is not" : " is")
                            + " CT in Hounsfield units, unlike the run's channel " + channel
                            + ". Use scans of that modality, or another --reference-channel.");
        }
        List<TrainingSample> slices = scan.withBodyMasks(new DatasetSettings(
                run.imageSize(), run.fit(), run.loadSize(), List.of(channel), run.spacing(), run.plane(), true));
        TissueBands bands = new TissueBands(slices.stream(), 0);
        List<LabelMap> divided = slices.stream()
                .filter(TrainingSample::hasForeground)
                .map(slice -> bands.divide(slice).labels())
                .toList();
        if (divided.isEmpty()) {
            throw invalid(file, "shows no body at the run's spacing. Remove it");
        }
        List<Long> spacing = Arrays.stream(scan.spacing())
                .mapToObj(mm -> Math.round(1000 * mm))
                .toList();
        return new ReferenceScan(file, scan.channelHashes().get(0), spacing, divided);
    }

    private static void requireOneImage(Scan scan) {
        List<float[][]> channels = scan.volume().orElseThrow().channels();
        if (channels.size() > 1) {
            throw invalid(
                    scan.files().first(),
                    "has " + channels.size() + " channels. Keep only one, and name it with --reference-channel");
        }
        Set<Float> values = new HashSet<>();
        for (float[] slice : channels.get(0)) {
            for (int p = 0; p < slice.length && values.size() < MIN_VALUES; p++) {
                values.add(slice[p]);
            }
        }
        if (values.size() < MIN_VALUES) {
            throw invalid(
                    scan.files().first(),
                    "has fewer than " + MIN_VALUES + " distinct values, so it is blank or a label map. Remove it");
        }
    }

    private static CodedException invalid(Path path, String problem) {
        return new CodedException(ErrorCode.REFERENCE_INVALID, "Reference " + path + " " + problem + ".");
    }
}
