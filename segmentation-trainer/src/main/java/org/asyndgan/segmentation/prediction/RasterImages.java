package org.asyndgan.segmentation.prediction;

import java.nio.file.Path;
import org.asyndgan.imaging.dataset.LabelFile;
import org.asyndgan.imaging.dataset.SiteFolder;

/** PNG, TIFF and JPEG files, whose masks are PNG files. */
public final class RasterImages implements ImageKind {

    @Override
    public String description() {
        return "PNG, TIFF or JPEG";
    }

    @Override
    public boolean matches(Path file) {
        return SiteFolder.isImage(file);
    }

    @Override
    public String mask(Path file) {
        String name = file.getFileName().toString();
        return name.substring(0, name.lastIndexOf('.')) + ".png";
    }

    @Override
    public void segment(Path file, Segmenter network, Path to) {
        LabelFile.write(to, network.mask(file), network.classes());
    }
}
