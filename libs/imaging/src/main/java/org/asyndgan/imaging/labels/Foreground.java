package org.asyndgan.imaging.labels;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.access.FileMemo;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.volume.FileFormats;
import org.asyndgan.imaging.volume.MaskDigest;
import org.asyndgan.imaging.volume.VolumeFiles;

/** Measures a label by itself, without its image and without any {@link LabelMapping}. */
public final class Foreground {

    /** A worker lists its folder again and again, but decodes an unchanged label only once. Guarded by the class. */
    private static final FileMemo<IntSummaryStatistics> VALUES =
            new FileMemo<>(InstantSource.system(), Foreground::read);

    private static final FileMemo<MaskDigest> DIGESTS = new FileMemo<>(InstantSource.system(), Foreground::readDigest);

    private Foreground() {}

    /** The number and the sum of the stored values; empty if the label is unreadable, which loading its case explains. */
    public static synchronized Optional<IntSummaryStatistics> values(Path label) {
        return get(VALUES, label);
    }

    /** Like {@link #values}, for the digest of a label file. */
    public static synchronized Optional<MaskDigest> digest(Path label) {
        return get(DIGESTS, label);
    }

    private static <T> Optional<T> get(FileMemo<T> memo, Path label) {
        try {
            return Optional.of(memo.get(label.toAbsolutePath()));
        } catch (IOException | CodedException e) {
            return Optional.empty();
        }
    }

    private static MaskDigest readDigest(Path label) {
        if (!FileFormats.hasPictureExtension(label)) {
            return VolumeFiles.digest(label);
        }
        RawImage picture = picture(label);
        return MaskDigest.of(picture.width(), picture.height(), picture.channels(), picture::at);
    }

    private static RawImage picture(Path label) {
        return SizeLimits.withinHeap(label, () -> ImageDecoder.read(label).numbers(/* byIndex= */ false));
    }

    private static IntSummaryStatistics read(Path label) {
        boolean isPicture = FileFormats.isPicture(label);
        if (!isPicture && (!PictureFolder.isOne(label) || VolumeFiles.isSegmentFolder(label))) {
            return VolumeFiles.labelValues(label);
        }
        return (isPicture ? List.of(label) : PictureFolder.of(label).files())
                .stream()
                        .map(Foreground::picture)
                        .flatMapToInt(
                                picture -> IntStream.range(0, picture.size()).map(picture::at))
                        .summaryStatistics();
    }
}
