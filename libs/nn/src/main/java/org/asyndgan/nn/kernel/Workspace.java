package org.asyndgan.nn.kernel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/**
 * The buffers of one network for one input shape: allocated at binding, reused by every pass, freed together.
 *
 * <p>Each saved pass has a {@link #child} workspace for its activations. Children share the parent's scratch and
 * gradient buffers.
 *
 * <p>A {@link #forwardOnly} workspace has no gradients, and reuses the maps that no later layer reads. A {@link #measuring}
 * one only counts bytes; layers bound to it cannot run.
 */
public final class Workspace implements AutoCloseable {

    private final Deque<AutoCloseable> owned = new ArrayDeque<>();
    private final Map<List<Integer>, FeatureMaps> scratch = new HashMap<>();
    private final Map<String, NativeArray> staging = new HashMap<>();
    private final List<FeatureMaps> gradients = new ArrayList<>();

    /** The owner of the scratch and gradient buffers: the parent, or this workspace if it has none. */
    private final Workspace shared;

    private final boolean isMeasuring;
    private final boolean hasBackward;

    /** The results of {@link #maps} that are in use, and those that it may return again. */
    private final List<FeatureMaps> used = new ArrayList<>();

    private final List<FeatureMaps> unused = new ArrayList<>();
    private int gradientsGiven;
    private long heapBytes;
    private long nativeBytes;
    private long borrowedBytes;

    public Workspace() {
        this(/* isMeasuring= */ false, /* hasBackward= */ true);
    }

    private Workspace(boolean isMeasuring, boolean hasBackward) {
        this.isMeasuring = isMeasuring;
        this.hasBackward = hasBackward;
        this.shared = this;
    }

    private Workspace(Workspace shared) {
        this.isMeasuring = shared.isMeasuring;
        this.hasBackward = shared.hasBackward;
        this.shared = shared;
    }

    /** A workspace that counts what it would allocate. */
    public static Workspace measuring() {
        return new Workspace(/* isMeasuring= */ true, /* hasBackward= */ true);
    }

    /** A workspace for passes that are never backpropagated. */
    public static Workspace forwardOnly() {
        return new Workspace(/* isMeasuring= */ false, /* hasBackward= */ false);
    }

    public boolean hasBackward() {
        return hasBackward;
    }

    /** A workspace for the same network and shape, to be closed before this one. */
    public Workspace child() {
        return new Workspace(this);
    }

    /** Checks that an element count fits an array. Callers multiply in double precision to avoid overflow. */
    static int arrayLength(double elements) {
        if (elements > Integer.MAX_VALUE) {
            throw new CodedException(
                    ErrorCode.OUT_OF_MEMORY,
                    "A network needs an array of " + (long) elements + " elements, over the limit of "
                            + Integer.MAX_VALUE + "; use smaller batches, images or networks.");
        }
        return (int) elements;
    }

    boolean isMeasuring() {
        return isMeasuring;
    }

    /** Returns feature maps that no other layer gets until {@link #reuseAllBut} frees them. */
    public FeatureMaps maps(int batch, int channels, int height, int width) {
        int[] shape = {batch, channels, height, width};
        FeatureMaps maps = unused.reversed().stream()
                .filter(one -> Arrays.equals(one.shape(), shape))
                .findFirst()
                .orElseGet(() -> allocate(batch, channels, height, width));
        unused.remove(maps);
        used.add(maps);
        return maps;
    }

    /** Lets the layers that are bound from now on overwrite all other maps. A backward pass would still need them. */
    public void reuseAllBut(Set<FeatureMaps> needed) {
        used.stream().filter(maps -> !needed.contains(maps)).forEach(unused::add);
        used.retainAll(needed);
    }

    private FeatureMaps allocate(int batch, int channels, int height, int width) {
        var maps = new FeatureMaps(batch, channels, height, width, isMeasuring);
        heapBytes += (long) Float.BYTES * maps.size();
        return maps;
    }

    public FeatureMaps like(FeatureMaps other) {
        return maps(other.batch(), other.channels(), other.height(), other.width());
    }

    /** A gradient buffer, valid for one backward pass. All children must request the same shapes in the same order. */
    public FeatureMaps gradient(int batch, int channels, int height, int width) {
        if (!hasBackward) {
            return new FeatureMaps(batch, channels, height, width, /* isMeasured= */ true);
        }
        if (gradientsGiven == shared.gradients.size()) {
            shared.gradients.add(shared.allocate(batch, channels, height, width));
        }
        return shared.gradients.get(gradientsGiven++);
    }

    /** Scratch feature maps, shared per shape; their contents are valid for one call. */
    public FeatureMaps scratch(int batch, int channels, int height, int width) {
        return shared.scratch.computeIfAbsent(
                List.of(batch, channels, height, width), key -> shared.allocate(batch, channels, height, width));
    }

    /** Allocates a native array that is not shared with other layers. */
    NativeArray array(long... shape) {
        nativeBytes += Float.BYTES * Arrays.stream(shape).reduce(1, Math::multiplyExact);
        return isMeasuring ? NativeArray.NONE : own(NativeArray.allocate(shape));
    }

    /** A native scratch array, shared per role and shape; its contents are valid for one call. */
    NativeArray staging(String role, long... shape) {
        return shared.staging.computeIfAbsent(role + Arrays.toString(shape), key -> shared.array(shape));
    }

    /** A scratchpad for the native library, shared per size. {@link #borrow} accounts for it. */
    NativeArray scratchpad(long elements) {
        return shared.staging.computeIfAbsent(
                "scratchpad" + elements, key -> shared.own(NativeArray.allocate(elements)));
    }

    /** Accounts for the native library's scratchpad, whose size is the maximum over all calls. */
    void borrow(long elements) {
        shared.borrowedBytes = Math.max(shared.borrowedBytes, Float.BYTES * elements);
    }

    /** Registers a resource to be closed with this workspace. */
    <T extends AutoCloseable> T own(T resource) {
        owned.push(resource);
        return resource;
    }

    /** Bytes of all feature maps, excluding the parent's. */
    public long heapBytes() {
        return heapBytes;
    }

    /** Bytes of all native arrays and the library's scratchpad, excluding the parent's. */
    public long nativeBytes() {
        return nativeBytes + borrowedBytes;
    }

    @Override
    public void close() {
        while (!owned.isEmpty()) {
            try {
                owned.pop().close();
            } catch (Exception e) {
                throw new IllegalStateException("Native memory of a network could not be released", e);
            }
        }
    }
}
