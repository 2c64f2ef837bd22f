package org.asyndgan.nn.kernel;

import org.bytedeco.dnnl.IntMemoryMap;
import org.bytedeco.dnnl.engine;
import org.bytedeco.dnnl.global.dnnl;
import org.bytedeco.dnnl.memory;
import org.bytedeco.dnnl.memory.data_type;
import org.bytedeco.dnnl.memory.format_tag;
import org.bytedeco.dnnl.primitive;
import org.bytedeco.dnnl.primitive_attr;
import org.bytedeco.dnnl.primitive_desc_base;
import org.bytedeco.dnnl.reorder;
import org.bytedeco.dnnl.stream;
import org.bytedeco.javacpp.FloatPointer;
import org.bytedeco.javacpp.Pointer;
import org.nd4j.linalg.api.ndarray.INDArray;

/** Direct bindings to oneDNN on the CPU; loaded on first use. */
final class OneDnn {

    static final String VERSION = "1.6.2";

    /** The buffer alignment in bytes. Some SIMD instructions require cache-line alignment. */
    private static final int ALIGNMENT = 64;

    private static final long MIN_SCRATCHPAD_FLOATS = 1 << 16;

    static final engine ENGINE = load();
    private static final stream STREAM = new stream(ENGINE);

    /**
     * oneDNN's own scratchpad belongs to the thread that has created a primitive, and any other thread would crash. With
     * this attribute the caller gives one, so a network can move between threads.
     */
    static final primitive_attr OWN_SCRATCHPAD = new primitive_attr();

    static {
        OWN_SCRATCHPAD.set_scratchpad_mode(dnnl.dnnl_scratchpad_mode_user);
    }

    private OneDnn() {}

    /** Initialises the presets with library loading off, which suppresses a JavaCPP version warning. */
    private static engine load() {
        NativeLibrary.ops();
        String loads = "org.bytedeco.javacpp.loadlibraries";
        String before = System.getProperty(loads);
        System.setProperty(loads, "false");
        try {
            Class.forName("org.bytedeco.dnnl.presets.dnnl");
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("oneDNN is not on the class path", e);
        } finally {
            if (before == null) {
                System.clearProperty(loads);
            } else {
                System.setProperty(loads, before);
            }
        }
        return new engine(engine.kind.cpu, 0);
    }

    static memory.desc describe(format_tag layout, long... sizes) {
        return new memory.desc(sizes, data_type.f32, layout);
    }

    /** Wraps an array without copying; the descriptor must have the same element count. */
    static memory over(INDArray array, memory.desc description) {
        return new memory(description, ENGINE, array.data().addressPointer());
    }

    /** A view of floats that starts at an element offset. */
    static memory strided(Pointer buffer, long offset, long[] sizes, long[] strides) {
        var start = new FloatPointer(buffer).limit(0).getPointer(offset);
        return new memory(new memory.desc(sizes, data_type.f32, strides), ENGINE, start);
    }

    /** An aligned scratch buffer, shared per role and size; its contents are valid for one call. */
    static memory staging(Workspace workspace, String role, memory.desc description) {
        return aligned(workspace.staging(role, floatsFor(description)), description);
    }

    /** An aligned buffer of zeros that is not shared. */
    static memory array(Workspace workspace, memory.desc description) {
        return aligned(workspace.array(floatsFor(description)), description);
    }

    private static long floatsFor(memory.desc description) {
        return (description.get_size() + ALIGNMENT) / Float.BYTES;
    }

    private static memory aligned(NativeArray array, memory.desc description) {
        var start = new FloatPointer(array.array().data().addressPointer());
        long beyond = start.address() % ALIGNMENT;
        return new memory(description, ENGINE, start.getPointer(beyond == 0 ? 0 : (ALIGNMENT - beyond) / Float.BYTES));
    }

    /** Copies from one layout to another. */
    static Call reorder(memory from, memory to) {
        return new Call(new reorder(from, to)).with(dnnl.DNNL_ARG_FROM, from).with(dnnl.DNNL_ARG_TO, to);
    }

    /** An operation with its operands bound once. */
    static final class Call {

        private final primitive operation;
        private final IntMemoryMap operands = new IntMemoryMap();

        Call(primitive operation) {
            this.operation = operation;
        }

        /** Binds an operand to one of the {@code DNNL_ARG_…} roles. */
        Call with(int role, memory operand) {
            operands.put(role, operand);
            return this;
        }

        /** Binds the scratchpad of a primitive with {@link #OWN_SCRATCHPAD}. Those of similar sizes share one buffer. */
        Call withScratchpad(Workspace workspace, primitive_desc_base plan) {
            memory.desc needed = plan.scratchpad_desc();
            if (needed.get_size() == 0) {
                return this;
            }
            long floats = Math.max(MIN_SCRATCHPAD_FLOATS, 2 * Long.highestOneBit(needed.get_size() / Float.BYTES));
            return with(
                    dnnl.DNNL_ARG_SCRATCHPAD, over(workspace.scratchpad(floats).array(), needed));
        }

        void run() {
            operation.execute(STREAM, operands);
        }
    }
}
