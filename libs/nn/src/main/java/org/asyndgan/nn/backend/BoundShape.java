package org.asyndgan.nn.backend;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.kernel.Workspace;
import org.asyndgan.nn.layer.BatchShape;

/** A pool of activation buffers for one input shape: one set for the next pass and one per saved pass. */
final class BoundShape implements AutoCloseable {

    private final Graph graph;
    private final BatchShape shape;
    private final Workspace shared;
    private final List<Bound> all = new ArrayList<>();
    private final Deque<Bound> free = new ArrayDeque<>();

    BoundShape(Graph graph, BatchShape shape, Workspace shared) {
        this.graph = graph;
        this.shared = shared;
        this.shape = shape;
    }

    /** Whether the next pass can run without allocating. */
    boolean hasRoom() {
        return !free.isEmpty();
    }

    /** Whether no pass of this shape is saved. */
    boolean isIdle() {
        return free.size() == all.size();
    }

    /** The buffers for the next pass; reused until that pass is saved. */
    Bound next() {
        if (free.isEmpty()) {
            Bound more = bind();
            all.add(more);
            free.push(more);
        }
        return free.peek();
    }

    private Bound bind() {
        Workspace workspace = shared.child();
        try {
            return new Bound(this, workspace, BoundGraph.bind(graph, workspace, shape));
        } catch (RuntimeException | Error e) {
            workspace.close();
            throw e;
        }
    }

    /** Excludes a pass's buffers from reuse until they are released. */
    void keep(Bound pass) {
        free.remove(pass);
    }

    void release(Bound pass) {
        free.push(pass);
    }

    /** Frees all unused buffer sets except one. */
    void trim() {
        while (free.size() > 1) {
            Bound spare = free.removeLast();
            all.remove(spare);
            spare.workspace().close();
        }
    }

    @Override
    public void close() {
        all.forEach(bound -> bound.workspace().close());
        shared.close();
    }

    /** The graph bound to the buffers of one pass. */
    record Bound(BoundShape shape, Workspace workspace, BoundGraph graph) {}
}
