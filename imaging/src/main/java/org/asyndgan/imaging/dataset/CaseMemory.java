package org.asyndgan.imaging.dataset;

import org.asyndgan.imaging.file.ImageHeader;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Resize;

/**
 * Estimates the heap bytes of a site's cases from the image headers.
 *
 * @param kept bytes for all cases at working size: 2 bytes per image value and 1 per label pixel
 * @param reading bytes for the largest case while it is read: twice the decoded image, plus 8 bytes per pixel for its
 *     labels and their connected components
 * @param heldOut bytes for validation and test cases as network input: 4 per image value and 1 per label pixel
 */
public record CaseMemory(long kept, long reading, long heldOut) {

    /** Reads the image headers; fails with ADG-206 if a file is not a valid image. */
    public static CaseMemory of(SiteFolder folder, DatasetSettings settings) {
        long kept = 0;
        long reading = 0;
        long heldOut = 0;
        for (CaseFiles files : folder.cases()) {
            ImageHeader header = ImageFile.header(files.image());
            Resize working = settings.shorterSide() > 0
                    ? Resize.shorterSide(header.height(), header.width(), settings.shorterSide())
                    : new Resize(header.height(), header.width());
            long pixels = (long) header.height() * header.width();
            kept += (long) working.height() * working.width() * (2L * channels(settings) + 1);
            reading = Math.max(reading, 2 * header.decodedBytes() + 8 * pixels);
            long windows = settings.fit() == Fit.RESIZE
                    ? 1
                    : Crop.grid(working.height(), working.width(), settings.imageSize())
                            .size();
            if (files.split() != Split.TRAIN) {
                heldOut += windows * bytesPerSample(settings);
            }
        }
        return new CaseMemory(kept, reading, heldOut);
    }

    /** The size of one sample as network input, in bytes. */
    public static long bytesPerSample(DatasetSettings settings) {
        return (long) settings.imageSize() * settings.imageSize() * (4L * channels(settings) + 1);
    }

    private static int channels(DatasetSettings settings) {
        return settings.channels() == DatasetSettings.AUTO_CHANNELS ? 3 : settings.channels();
    }

    /** Returns the peak memory use while the site is being loaded, in bytes. */
    public long loading() {
        return kept + reading;
    }
}
