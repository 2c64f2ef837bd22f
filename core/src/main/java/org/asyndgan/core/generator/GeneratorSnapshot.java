package org.asyndgan.core.generator;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.asyndgan.core.checkpoint.SnapshotFile;
import org.asyndgan.core.painting.Painter;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.protocol.WeightsOrigin;

/**
 * The part of a generator's snapshot that is needed to use its weights.
 *
 * @param styles the painter of each site whose style may be used
 */
public record GeneratorSnapshot(long step, Map<SiteId, Painter> styles, Optional<WeightsOrigin> origin) {

    public static GeneratorSnapshot read(SnapshotFile file) {
        CentralGenerator.Saved saved = file.read(CentralGenerator.Saved.class).state();
        Map<SiteId, Painter> styles = new TreeMap<>();
        saved.run().members().forEach((site, member) -> {
            if (member.status().allowsUse()) {
                styles.put(site, saved.run().painter(site, file.identity().run().channels()));
            }
        });
        return new GeneratorSnapshot(saved.run().version().step(), styles, Optional.ofNullable(saved.originOrNull()));
    }

    public Set<SiteId> sites() {
        return styles.keySet();
    }
}
