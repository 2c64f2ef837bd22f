package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.List;
import java.util.Set;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.protocol.RunSettings;

/**
 * The classes that too few of a site's patients have. The denoiser neither learns them nor answers for them, because
 * such a class would be a key to its patient's image.
 *
 * @param indices the rare classes of the masks
 * @param firstLabelled the first class after the background and the body
 */
public record RareClasses(Set<Integer> indices, int firstLabelled) {

    public RareClasses {
        indices = Set.copyOf(indices);
    }

    /** Marks the pixels of rare classes as unknown, and merges the labelled ones into their surroundings. */
    TrainingSample hiddenInMask(TrainingSample sample) {
        return hidden(sample).withImage(sample.image());
    }

    /** Like {@link #hiddenInMask}, but also paints over the labelled ones in the image. */
    TrainingSample hidden(TrainingSample sample) {
        LabelMap labels = sample.labels();
        int[] pixels = labels.histogram();
        if (indices.stream().allMatch(k -> pixels[k] == 0)) {
            return sample;
        }
        int plane = labels.size();
        int[] source = lastKeptPixels(labels);
        FloatTensor image = FloatTensor.generate(
                i -> source[i % plane] < 0 ? 0 : sample.image().at(i / plane * plane + source[i % plane]),
                sample.image().shape());
        LabelMap unknown = LabelMap.generate(
                labels.height(),
                labels.width(),
                2,
                p -> sample.unlabelled().isUnknown(p) || indices.contains(labels.at(p)) ? 1 : 0);
        return new TrainingSample(
                image, merged(labels), new Unlabelled(sample.unlabelled().hosts(), unknown));
    }

    /** Merges the rare labelled classes into their surroundings. */
    LabelMap merged(LabelMap labels) {
        if (indices.isEmpty()) {
            return labels;
        }
        int[] source = lastKeptPixels(labels);
        return LabelMap.generate(
                labels.height(), labels.width(), labels.classes(), p -> source[p] < 0 ? 0 : labels.at(source[p]));
    }

    /** For each pixel, the last one up to it in row-major order that has no rare label; −1 if there is none. */
    private int[] lastKeptPixels(LabelMap labels) {
        int[] kept = new int[labels.size()];
        int last = -1;
        for (int p = 0; p < kept.length; p++) {
            if (labels.at(p) < firstLabelled || !indices.contains(labels.at(p))) {
                last = p;
            }
            kept[p] = last;
        }
        return kept;
    }

    /** The label values of the rare classes, ascending, without the background and the body. */
    List<Integer> labelValues(RunSettings run) {
        return indices.stream()
                .filter(k -> k >= firstLabelled)
                .map(k -> run.image().labels().get(run.classLayout().labelIndexOf(k)))
                .sorted()
                .toList();
    }
}
