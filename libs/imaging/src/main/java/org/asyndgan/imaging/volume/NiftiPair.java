package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads NIfTI files whose header {@code .hdr} has its voxels in a file {@code .img}. */
final class NiftiPair implements VolumeFormat {

    static final String DATA = "img";

    @Override
    public String name() {
        return "NIfTI";
    }

    @Override
    public Optional<String> baseName(Path entry) {
        return VolumeFormat.without("\\.hdr(\\.gz)?", entry);
    }

    @Override
    public Optional<String> dataFile(Path file) throws IOException {
        return Optional.of(VoxelData.nameBeside(file, DATA));
    }

    @Override
    public boolean isDataFile(Path entry) {
        return VolumeFormat.without("\\.img(\\.gz)?", entry)
                .filter(name -> Stream.of(".hdr", ".HDR", ".hdr.gz")
                        .anyMatch(ending -> Files.exists(entry.resolveSibling(name + ending))))
                .isPresent();
    }

    @Override
    public List<Volume> read(Path file, Use use) throws IOException {
        return new NiftiFile().read(file, use);
    }
}
