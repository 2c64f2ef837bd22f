package org.asyndgan.discriminator.algorithm.gradient;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticBatch;

/** A site of heads: a disc on black with a bright rim, both of which the mask shows, and a faint texture, which it does not. */
public record TexturedSite(RunSettings run, SiteDataset dataset, SharedMasks masks) {

    public static final RunSettings RUN = TinySite.RUN.with(Map.of("steps", 100, "image.size", 64));

    /** Patient i has shape i and texture i. */
    public static TexturedSite of(RunSettings run, int patients) {
        return of(
                run, IntStream.range(0, patients).mapToObj(i -> head(run, i, i)).toList());
    }

    public static TexturedSite of(RunSettings run, List<TrainingSample> samples) {
        SiteDataset dataset = SiteDataset.of("mercy", run.dataset(), samples);
        return new TexturedSite(run, dataset, SharedMasks.of(run, dataset, new byte[16]));
    }

    public static TrainingSample head(RunSettings run, int shape, int texture) {
        int side = run.image().size();
        Random outline = new Random(shape * 7919L);
        double centreY = outline.nextDouble(28, 36);
        double centreX = outline.nextDouble(28, 36);
        double radius = outline.nextDouble(20, 25);
        double[] cells =
                new Random(texture * 104_729L + 1).doubles(16 * 16, -0.2, 0.2).toArray();
        float[] pixels = new float[run.channels() * side * side];
        byte[] labels = new byte[side * side];
        for (int i = 0; i < pixels.length; i++) {
            int y = i / side % side * 64 / side;
            int x = i % side * 64 / side;
            double depth = radius - Math.hypot(y - centreY, x - centreX);
            labels[i % labels.length] = (byte) (depth > 0 ? 1 : 0);
            pixels[i] = (float) (depth <= 0 ? -0.9 : (depth < 2 ? 0.4 : 0) + cells[y / 4 * 16 + x / 4]);
        }
        return new TrainingSample(
                FloatTensor.adopt(pixels, run.channels(), side, side), LabelMap.adopt(side, side, 2, labels));
    }

    public CopyCheck check(CopyCheck.Mode mode) {
        return CopyCheck.of(mode, run, masks).orElseThrow();
    }

    public FloatTensor real(int image) {
        return dataset.sample(image, 0).image();
    }

    /** A batch of images [C, N, N], all under the mask of one real image. */
    public SyntheticBatch batch(int step, int maskOf, FloatTensor... images) {
        return batch(step, new MaskUse(masks.idsOfCases().get(maskOf).get(0), 0), images);
    }

    public SyntheticBatch batch(int step, MaskUse mask, FloatTensor... images) {
        List<FloatTensor> rows = List.of(images).stream()
                .map(image -> image.reshape(1, image.dim(0), image.dim(1), image.dim(2)))
                .toList();
        return new SyntheticBatch(
                new BatchId(masks.site(), step),
                new GeneratorVersion(1, step),
                rows.stream().map(row -> mask).toList(),
                FloatTensor.concatRows(rows));
    }
}
