package org.asyndgan.generator.algorithm.folding;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.asyndgan.generator.algorithm.image.Painter;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.WeightsOrigin;
import org.asyndgan.runtime.checkpoint.SnapshotFile;

/** The part of a generator's snapshot that is needed to export its weights; {@code sites} are those whose style may be used. */
public record GeneratorSnapshot(long step, Set<SiteId> sites, Optional<WeightsOrigin> origin) {

    public static GeneratorSnapshot read(SnapshotFile file) {
        CentralGenerator.Saved saved = file.read(CentralGenerator.Saved.class).state();
        Set<SiteId> sites = new TreeSet<>(saved.run().members().keySet());
        sites.removeIf(site -> !saved.run().members().get(site).status().allowsUse());
        return new GeneratorSnapshot(saved.run().version().step(), sites, Optional.ofNullable(saved.originOrNull()));
    }

    /** Reads the painter of a site's style. */
    public static Painter painter(SnapshotFile file, SiteId style, boolean sharesBodies) {
        RunState state = file.read(CentralGenerator.Saved.class).state().run();
        return state.painter(file.identity().run(), style, sharesBodies);
    }
}
