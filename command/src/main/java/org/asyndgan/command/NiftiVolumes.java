package org.asyndgan.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.asyndgan.imaging.volume.NiftiFile;
import org.asyndgan.imaging.volume.UnlabelledVolume;
import org.asyndgan.segmentation.prediction.ImageKind;
import org.asyndgan.segmentation.prediction.Segmenter;

/** Handles NIfTI volumes, slicing them like {@code asyndgan import}. Each mask has the grid of its volume. */
final class NiftiVolumes implements ImageKind {

    boolean areIn(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.anyMatch(this::matches);
        } catch (IOException | UncheckedIOException e) {
            // An unreadable folder is reported later, during prediction.
            return false;
        }
    }

    @Override
    public String description() {
        return "NIfTI";
    }

    @Override
    public boolean matches(Path file) {
        String name = file.getFileName().toString();
        return !name.startsWith(".") && NiftiFile.baseName(name).isPresent() && Files.isRegularFile(file);
    }

    @Override
    public String mask(Path file) {
        return NiftiFile.baseName(file.getFileName().toString()).orElseThrow() + ".nii.gz";
    }

    @Override
    public void segment(Path file, Segmenter network, Path to) {
        UnlabelledVolume volume = UnlabelledVolume.read(file);
        try {
            volume.write(to, z -> network.classes().valuesOf(network.mask(file, volume.slice(z))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
