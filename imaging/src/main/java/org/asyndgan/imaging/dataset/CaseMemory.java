package org.asyndgan.imaging.dataset;

import org.asyndgan.imaging.file.ImageHeader;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Resize;

/**
 * Estimates the heap bytes of a site's pairs from the image headers.
 *
 * @param kept all pairs at working size: 2 bytes a sample and 1 a label
 * @param reading the largest pair while it is read: its file's samples twice, and 8 bytes a pixel for its labels and
 *     their objects
 * @param heldOut validation and test pairs as network input: 4 bytes a sample and 1 a label
 */
public record CaseMemory(long kept, long reading, long heldOut) {

    /** @throws DatasetException ADG-206 if a file is no image */
    public static CaseMemory of(SiteFolder folder, DatasetSettings settings) {
        long kept = 0;
        long reading = 0;
        long heldOut = 0;
        for (CaseFiles pair : folder.pairs()) {
            ImageHeader header = ImageFile.header(pair.image());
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
            if (pair.split() != Split.TRAIN) {
                heldOut += windows * ofOnePair(settings);
            }
        }
        return new CaseMemory(kept, reading, heldOut);
    }

    /** Bytes of one pair as the networks see it. */
    public static long ofOnePair(DatasetSettings settings) {
        return (long) settings.imageSize() * settings.imageSize() * (4L * channels(settings) + 1);
    }

    private static int channels(DatasetSettings settings) {
        return settings.channels() == DatasetSettings.AUTO_CHANNELS ? 3 : settings.channels();
    }

    /** Peak bytes while the site is loaded. */
    public long loading() {
        return kept + reading;
    }
}
