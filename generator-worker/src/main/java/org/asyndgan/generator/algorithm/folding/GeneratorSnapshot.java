package org.asyndgan.generator.algorithm.folding;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.asyndgan.generator.algorithm.draft.DraftTraining;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.DraftStyle;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFile;

/** Reads a generator's snapshot outside its worker, to export its weights or to generate images. */
public final class GeneratorSnapshot {

    private final RunSettings run;
    private final Snapshot<CentralGenerator.Saved> snapshot;

    public GeneratorSnapshot(SnapshotFile file) {
        this.run = file.identity().run();
        this.snapshot = file.read(CentralGenerator.Saved.class);
    }

    public long step() {
        return snapshot.state().run().version().step();
    }

    /** The sites whose style may be used. */
    public List<SiteId> sites() {
        return snapshot.state().hasBodies().keySet().stream()
                .filter(site ->
                        snapshot.state().run().members().get(site).status().allowsUse())
                .toList();
    }

    /** Returns the style of any site that had joined and is not erased; empty for another site. */
    public Optional<Style> style(SiteId site) {
        CentralGenerator.Saved saved = snapshot.state();
        Map<SiteId, Boolean> hasBodies = saved.hasBodies();
        Set<SiteId> learnt = new TreeSet<>(saved.run().learntByDraft(run.weighting()));
        learnt.retainAll(hasBodies.keySet());
        DraftStyle draft = saved.draftOrNull() == null
                ? DraftStyle.withoutDraft(saved.greySites().contains(site))
                : saved.draftOrNull()
                        .styles(run, other -> hasBodies.getOrDefault(other, false), saved.greySites()::contains)
                        .ownOrBorrowed(site, learnt, saved.run()::draftAnswers);
        return Optional.ofNullable(hasBodies.get(site)).map(own -> new Style(site, own, draft));
    }

    /**
     * Creates the networks, with the moving averages of their weights. The caller closes the result.
     *
     * @throws org.asyndgan.base.CodedException ADG-303 if the refiner is farther from its drafts than a finished one may be
     */
    public CaseRenderer open() {
        float distance = snapshot.tensor(AdversarialTraining.DISTANCE)[0];
        AdversarialTraining.requireNearDrafts(step(), distance, AdversarialTraining.MAX_FINAL_DISTANCE);
        CaseRenderer renderer = CaseRenderer.open(run);
        renderer.network().parameters().assign(snapshot.tensor(Snapshot.AVERAGE));
        if (snapshot.state().draftOrNull() != null) {
            renderer.draft().orElseThrow().denoiser().parameters().assign(DraftTraining.averagedWeightsIn(snapshot));
        }
        return renderer;
    }
}
