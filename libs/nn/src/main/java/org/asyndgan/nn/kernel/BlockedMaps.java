package org.asyndgan.nn.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.nn.kernel.OneDnn.Call;
import org.bytedeco.dnnl.global.dnnl;
import org.bytedeco.dnnl.memory;
import org.bytedeco.dnnl.reorder;

/**
 * Maps [B, C, H, W] in oneDNN's layout [B, C / block, H, W, block], whose last block is padded with zeros.
 *
 * <p>oneDNN cannot read the heap, so the maps pass through a plain native buffer. It holds only a chunk of the batch, and so stays in
 * the cache.
 */
final class BlockedMaps implements NativeMaps {

    /** 128 KiB, which leaves most of a second-level cache to the convolution. */
    private static final int MAX_CHUNK_FLOATS = 1 << 15;

    private final NativeArray plain;

    /** The reorders, by part of the channels and then by chunk. */
    private final List<List<Call>> loads = new ArrayList<>();

    private final List<List<Call>> stores = new ArrayList<>();

    /** Which copies are needed; each costs the compilation of a reorder. */
    enum Use {
        LOAD,
        STORE,
        LOAD_AND_STORE
    }

    /** Wraps the blocked memory. The caller's pointer scope owns the oneDNN objects that this creates. */
    BlockedMaps(Workspace workspace, memory blocked, long[] shape, int block, Use use) {
        long plane = shape[2] * shape[3];
        long samples = samplesPerChunk(shape);
        long padded = Math.ceilDiv(shape[1], block) * block;
        long whole = shape[1] / block * block;
        long[] plainStrides = {shape[1] * plane, block * plane, plane, 1};
        long[] blockedStrides = {padded * plane, block * plane, 1, block};
        this.plain = buffer(workspace, shape);

        // The whole blocks and the remaining channels are copied separately, because oneDNN's fast code does not handle
        // padding.
        for (long[] part : new long[][] {{0, whole / block, block}, {whole, 1, shape[1] - whole}}) {
            if (part[1] * part[2] == 0) {
                continue;
            }
            long[] sizes = {samples, part[1], part[2], plane};
            memory buffer = OneDnn.strided(plain.array().data().addressPointer(), part[0] * plane, sizes, plainStrides);
            List<memory> chunks = IntStream.range(0, (int) (shape[0] / samples))
                    .mapToObj(chunk -> OneDnn.strided(
                            blocked.get_data_handle(),
                            (chunk * samples * padded + part[0]) * plane,
                            sizes,
                            blockedStrides))
                    .toList();
            if (use != Use.STORE) {
                loads.add(calls(
                        new reorder(buffer, chunks.getFirst()), dnnl.DNNL_ARG_FROM, buffer, dnnl.DNNL_ARG_TO, chunks));
            }
            if (use != Use.LOAD) {
                stores.add(calls(
                        new reorder(chunks.getFirst(), buffer), dnnl.DNNL_ARG_TO, buffer, dnnl.DNNL_ARG_FROM, chunks));
            }
        }
    }

    private static List<Call> calls(reorder copy, int bufferRole, memory buffer, int chunkRole, List<memory> chunks) {
        return chunks.stream()
                .map(chunk -> new Call(copy).with(bufferRole, buffer).with(chunkRole, chunk))
                .toList();
    }

    /** Requests the plain buffer, which all maps with chunks of one size share. */
    static NativeArray buffer(Workspace workspace, long[] shape) {
        return workspace.staging("chunk", samplesPerChunk(shape) * shape[1] * shape[2] * shape[3]);
    }

    /** A divisor of the batch. Several threads share the whole batch, because a small chunk is not worth waking them. */
    private static long samplesPerChunk(long[] shape) {
        long samples = Threads.count() > 1
                ? shape[0]
                : Math.clamp(MAX_CHUNK_FLOATS / (shape[1] * shape[2] * shape[3]), 1, shape[0]);
        while (shape[0] % samples != 0) {
            samples--;
        }
        return samples;
    }

    @Override
    public void load(FeatureMaps maps) {
        NativeLibrary.ops();
        for (int chunk = 0; chunk < maps.size() / plain.size(); chunk++) {
            plain.load(maps.values(), chunk * plain.size());
            run(loads, chunk);
        }
    }

    @Override
    public void store(FeatureMaps maps) {
        NativeLibrary.ops();
        for (int chunk = 0; chunk < maps.size() / plain.size(); chunk++) {
            run(stores, chunk);
            plain.store(maps.values(), chunk * plain.size());
        }
    }

    private static void run(List<List<Call>> parts, int chunk) {
        parts.forEach(part -> part.get(chunk).run());
    }
}
