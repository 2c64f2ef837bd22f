package org.asyndgan.imaging.prepared;

import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.file.ImageHeader;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.scan.DatasetSettings;

/**
 * Estimates the heap bytes of a site's pictures from their headers. Volumes are not counted before they are loaded.
 *
 * @param kept bytes for all cases at working size
 * @param reading bytes for the largest case while it is read: twice the decoded image, plus 8 bytes per pixel for its
 *     labels and their connected components
 */
public record CaseMemory(long kept, long reading) {

    /** Reads the image headers; fails with ADG-206 if a file is not a valid image. */
    public static CaseMemory of(SiteFolder folder, DatasetSettings settings) {
        long kept = 0;
        long reading = 0;
        for (CaseFiles files : folder.cases()) {
            if (!files.scan().isVolume()) {
                ImageHeader header = ImageDecoder.header(files.image());
                Resize working = settings.scaled(header.height(), header.width(), 1, 1);
                kept += keptBytes((long) working.height() * working.width(), settings);
                reading = Math.max(reading, 2 * header.decodedBytes() + 8L * header.height() * header.width());
            }
        }
        return new CaseMemory(kept, reading);
    }

    /** The size of loaded pixels: 2 bytes per image value and 1 per label. */
    public static long keptBytes(long pixels, DatasetSettings settings) {
        return pixels * (2L * settings.channels().size() + 1);
    }
}
