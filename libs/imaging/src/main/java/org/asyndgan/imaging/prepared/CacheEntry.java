package org.asyndgan.imaging.prepared;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.format.Json;
import org.asyndgan.imaging.image.BodyCoverage;
import org.asyndgan.imaging.patients.CaseFiles;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/** The file of one case in a {@link CaseCache}: its slices, an index in JSON, the index's length, and a CRC-32C of all that. */
record CacheEntry(Path path) {

    private static final int TRAILER_BYTES = 2 * Integer.BYTES;
    /** A survey's facts need not be records, so they are stored field by field. */
    private static final JsonMapper JSON = Json.MAPPER
            .rebuild()
            .changeDefaultVisibility(visible -> visible.withIsGetterVisibility(JsonAutoDetect.Visibility.NONE)
                    .withFieldVisibility(JsonAutoDetect.Visibility.ANY))
            .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
            .build();

    /** Writes the file, with one slice in memory at a time. */
    void write(PreparedCase prepared, double sliceSpacing, Object facts) throws IOException {
        Files.deleteIfExists(path);
        PrivateFiles.createFile(path);
        var checksum = new CRC32C();
        try (var out = new DataOutputStream(new CheckedOutputStream(Files.newOutputStream(path), checksum))) {
            List<WorkingCase.Layout> layouts = new ArrayList<>();
            for (WorkingCase slice : prepared.slices()) {
                out.write(slice.storage().read(0, slice.layout().bytes()));
                layouts.add(slice.layout());
            }
            byte[] index = JSON.writeValueAsBytes(new Index(
                    layouts,
                    sliceSpacing,
                    prepared.missingChannels(),
                    prepared.coverage(),
                    JSON.writeValueAsString(facts)));
            out.write(index);
            out.writeInt(index.length);
            out.writeInt((int) checksum.getValue());
        }
    }

    /** Reads the whole file, and compares its checksum. */
    boolean isIntact() throws IOException {
        try (var file = new RandomAccessFile(path.toFile(), "r")) {
            var checksum = new CRC32C();
            byte[] buffer = new byte[1 << 16];
            for (long rest = file.length() - Integer.BYTES; rest > 0; rest -= buffer.length) {
                int length = (int) Math.min(rest, buffer.length);
                file.readFully(buffer, 0, length);
                checksum.update(buffer, 0, length);
            }
            return file.length() > TRAILER_BYTES && file.readInt() == (int) checksum.getValue();
        }
    }

    Index index() throws IOException {
        long end = Files.size(path) - TRAILER_BYTES;
        int length = ByteBuffer.wrap(read(end, Integer.BYTES)).getInt();
        return JSON.readValue(read(end - length, length), Index.class);
    }

    /** Returns the case with slices that read from this file. */
    PreparedCase open(Index index, CaseFiles file) {
        List<WorkingCase> slices = new ArrayList<>();
        long start = 0;
        for (WorkingCase.Layout layout : index.slices()) {
            var source =
                    WorkingCase.Source.of(file, slices.size(), index.slices().size(), index.sliceSpacing());
            slices.add(new WorkingCase(new Section(this, start), layout, source));
            start += layout.bytes();
        }
        return new PreparedCase(slices, index.missingChannels(), index.coverage());
    }

    /** Opens the file for each read, because a site can have more cases than file descriptors. */
    private byte[] read(long position, int length) {
        try (var file = new RandomAccessFile(path.toFile(), "r")) {
            byte[] bytes = new byte[length];
            file.seek(position);
            file.readFully(bytes);
            return bytes;
        } catch (IOException e) {
            throw CaseCache.unusable(path.getParent(), e);
        }
    }

    record Index(
            List<WorkingCase.Layout> slices,
            double sliceSpacing,
            Set<Integer> missingChannels,
            BodyCoverage coverage,
            String facts) {

        <F> F factsAs(Class<F> type) {
            return JSON.readValue(facts, type);
        }
    }

    private record Section(CacheEntry entry, long start) implements WorkingCase.Storage {

        @Override
        public byte[] read(int from, int to) {
            return entry.read(start + from, to - from);
        }

        @Override
        public Optional<Path> folder() {
            return Optional.of(entry.path().getParent().getParent());
        }
    }
}
