package org.asyndgan.core.generator;

import java.util.Optional;
import java.util.Set;
import org.asyndgan.core.checkpoint.SnapshotFile;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.protocol.WeightsOrigin;

/** The part of a generator's snapshot that is needed to export its weights. */
public record GeneratorSnapshot(long step, Set<SiteId> sites, Optional<WeightsOrigin> origin) {

    public static GeneratorSnapshot read(SnapshotFile file) {
        CentralGenerator.Saved saved = file.read(CentralGenerator.Saved.class).state();
        return new GeneratorSnapshot(
                saved.run().version().step(),
                saved.run().members().keySet(),
                Optional.ofNullable(saved.originOrNull()));
    }
}
