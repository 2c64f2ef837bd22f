package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Progress;
import org.asyndgan.imaging.image.Resize;

/**
 * Groups pictures that may show one person although they are no near duplicates, such as distant frames of a video.
 *
 * <p>It is single-linkage clustering of thumbnails, from which the mean of all pictures is subtracted. A wrong link costs
 * little, so the threshold is low; but a group grows only to a quarter of the pictures, or by strong links to half.
 */
final class SimilarPictures {

    private static final Resize THUMBNAIL = new Resize(8, 8);
    private static final double MIN_COSINE = 0.5;
    private static final double STRONG_COSINE = 0.75;

    private SimilarPictures() {}

    /** Returns the groups in the order of their first items. Pictures are [C, H, W]. */
    static <T> List<List<T>> grouped(List<T> items, Function<T, FloatTensor> picture) {
        int[] parents = IntStream.range(0, items.size()).toArray();
        int[] sizes = items.stream().mapToInt(item -> 1).toArray();
        for (Link link : spanningTree(
                directions(items.stream().map(picture).map(THUMBNAIL::of).toList()))) {
            int from = root(parents, link.from());
            int to = root(parents, link.to());
            int maxSize = items.size() / (link.cosine() >= STRONG_COSINE ? 2 : 4);
            if (link.cosine() >= MIN_COSINE && sizes[from] + sizes[to] <= maxSize) {
                parents[to] = from;
                sizes[from] += sizes[to];
            }
        }
        Map<Integer, List<T>> groups = new LinkedHashMap<>();
        for (int i = 0; i < items.size(); i++) {
            groups.computeIfAbsent(root(parents, i), first -> new ArrayList<>()).add(items.get(i));
        }
        return List.copyOf(groups.values());
    }

    private static int root(int[] parents, int item) {
        int root = item;
        while (parents[root] != root) {
            root = parents[root];
        }
        return root;
    }

    /** Unit vectors of what sets each thumbnail apart from the others, other than its colour. */
    private static List<FloatTensor> directions(List<FloatTensor> thumbnails) {
        FloatTensor sum =
                thumbnails.stream().reduce((total, next) -> total.plus(1, next)).orElseThrow();
        return thumbnails.stream()
                .map(one -> one.plus(-1.0 / thumbnails.size(), sum))
                .map(one -> one.plus(-1, THUMBNAIL.of(new Resize(1, 1).of(one))))
                .map(one -> one.norm() == 0 ? one : one.times(1 / one.norm()))
                .toList();
    }

    /** Returns the links of the maximum spanning tree, strongest first, by Prim's algorithm. */
    private static List<Link> spanningTree(List<FloatTensor> directions) {
        Comparator<Link> strongestFirst = Comparator.comparingDouble(link -> -link.cosine());
        List<Link> open = new ArrayList<>();
        IntStream.range(1, directions.size()).forEach(to -> open.add(Link.between(0, to, directions)));
        List<Link> tree = new ArrayList<>();
        while (!open.isEmpty()) {
            Link added = Collections.min(open, strongestFirst);
            open.remove(added);
            tree.add(added);
            Progress.report("pictures grouped", tree.size(), directions.size() - 1L);
            open.replaceAll(link -> {
                Link other = Link.between(added.to(), link.to(), directions);
                return other.cosine() > link.cosine() ? other : link;
            });
        }
        tree.sort(strongestFirst);
        return tree;
    }

    private record Link(int from, int to, double cosine) {

        static Link between(int from, int to, List<FloatTensor> directions) {
            return new Link(from, to, directions.get(from).dot(directions.get(to)));
        }
    }
}
