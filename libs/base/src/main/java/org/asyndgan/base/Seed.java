package org.asyndgan.base;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * A splittable seed: all random streams of a run are derived from one root.
 *
 * <p>{@code seed.at("mask").at(7)} is a pure function, so using one stream never affects another. The mixing function
 * is SplitMix64's finaliser (Steele, Lea and Flood 2014).
 */
public record Seed(long value) {

    /** Derives a child seed from a counter. */
    public Seed at(long counter) {
        return new Seed(mix(value ^ mix(counter + 0x9E3779B97F4A7C15L)));
    }

    /** Derives a child seed from a name. */
    public Seed at(String name) {
        Seed child = this;
        for (int i = 0; i < name.length(); i++) {
            child = child.at(name.charAt(i));
        }
        return child.at(-name.length() - 1L);
    }

    public SplittableRandom random() {
        return new SplittableRandom(value);
    }

    /** A uniformly random permutation of 0 … size - 1 (Fisher-Yates). */
    public int[] permutation(int size) {
        int[] order = new int[size];
        Arrays.setAll(order, i -> i);
        SplittableRandom random = random();
        for (int i = size - 1; i > 0; i--) {
            int j = random.nextInt(i + 1);
            int swapped = order[i];
            order[i] = order[j];
            order[j] = swapped;
        }
        return order;
    }

    /** SplitMix64's finaliser, a bijection that decorrelates neighbouring values. */
    public static long mix(long z) {
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
