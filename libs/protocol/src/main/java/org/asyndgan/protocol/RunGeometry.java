package org.asyndgan.protocol;

import java.util.List;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.imaging.image.DraftGrid;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.volume.Plane;

/** The sizes and shapes of a run's images, patches, drafts and batches. */
public record RunGeometry(RunSettings run) {

    private static final int DRAFT_BATCH_SIZE = 8;

    /** The side of what the GAN trains on. The generator TRANSPOSED normalises over its input, so it needs whole images. */
    public int patchSize() {
        return run.generator().kind() == GeneratorKind.TRANSPOSED
                ? run.image().size()
                : Math.min(run.image().size(), run.image().patch());
    }

    /** The side of a draft: {@code draft.size}, or the smallest that the denoiser allows and that holds the image. */
    public int draftSize() {
        int multiples = (run.image().size() + RunSettings.DRAFT_SIZE_MULTIPLE - 1) / RunSettings.DRAFT_SIZE_MULTIPLE;
        return Math.min(run.draft().size(), multiples * RunSettings.DRAFT_SIZE_MULTIPLE);
    }

    /** The conversion between an image with this field of view and its draft. */
    public DraftGrid draftGrid(FieldOfView view) {
        return DraftGrid.of(
                view.in(run.image().size()), draftSize(), run.image().resampling());
    }

    /** The conversion for the slices of a volume with these masks, of which the drafts show only the body. */
    public DraftGrid draftGrid(FieldOfView view, List<LabelMap> volume) {
        return cropsDrafts() && volume.size() > 1 ? draftGrid(view).aroundBody(volume) : draftGrid(view);
    }

    /** Whether the drafts of a volume show only its body. */
    public boolean cropsDrafts() {
        return run.image().body() && run.image().bodyCrop() && hasSliceContext();
    }

    /** The shape [B, C, H, W] of a batch for the discriminator, and of its gradient. */
    public int[] batchShape() {
        return new int[] {run.batchSize(), run.channels(), patchSize(), patchSize()};
    }

    /** The shape [B, C, H, W] of a draft batch, and of its answer. */
    public int[] draftBatchShape() {
        return new int[] {DRAFT_BATCH_SIZE, run.channels(), draftSize(), draftSize()};
    }

    /** Whether the GAN trains on parts of the images. */
    public boolean hasPatches() {
        return patchSize() < run.image().size();
    }

    /** Whether the sites are asked which slices form a volume, so that synthetic cases can be volumes. */
    public boolean asksForVolumes() {
        return run.image().plane() != Plane.NONE && run.image().sliceSpacing() > 0;
    }

    /** Whether slices get a context. With several views only one has a place, so a denoiser could neither learn it nor be checked with it. */
    public boolean hasSliceContext() {
        return asksForVolumes() && run.image().views() == 1;
    }

    /** The distance between the slices of a synthetic volume, in pixels. */
    public double sliceDistance() {
        return asksForVolumes() ? run.image().sliceSpacing() / run.image().spacing() : 1;
    }

    /** The size of a synthetic image and its mask, at one byte per element. */
    public int bytesPerSample() {
        return (run.channels() + 1) * run.image().size() * run.image().size();
    }
}
