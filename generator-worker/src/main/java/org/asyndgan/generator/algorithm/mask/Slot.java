package org.asyndgan.generator.algorithm.mask;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A structure of the template, and what its replacement keeps of it. */
record Slot(int outerClass, Structure old, Role role) {

    /** From this many minor structures of one class on, as with cells, their number is varied too. */
    private static final int CROWD = 8;

    private static final int MIN_MAIN_VOXELS = 20;

    /** Returns the slots for a case's structures of one outermost class, which are sorted by descending volume. */
    static List<Slot> of(int k, List<Structure> group, boolean isBody, SplittableRandom random) {
        if (isBody) {
            return List.of(new Slot(k, group.get(0), Role.BODY));
        }
        double total = group.stream().mapToDouble(one -> one.volume).reduce(0, Double::sum);
        int main = (int) group.stream()
                .filter(one -> one.volume > 0.3 * total && one.volume >= MIN_MAIN_VOXELS)
                .count();
        boolean isPair = group.size() > 1
                && group.get(0).isLeft() != group.get(1).isLeft()
                && group.get(1).volume > 0.15 * total
                && group.get(0).volume + group.get(1).volume > 0.9 * total;
        List<Slot> slots = new ArrayList<>();
        group.subList(0, isPair ? 2 : main)
                .forEach(one -> slots.add(new Slot(k, one, isPair ? Role.PAIRED : Role.MAIN)));
        List<Structure> minor = group.subList(slots.size(), group.size());
        boolean isCrowd = minor.size() >= CROWD;
        // Some of a crowd is lost to overlaps.
        long count = isCrowd ? Math.round(minor.size() * (0.7 + 0.9 * random.nextDouble())) : minor.size();
        for (int i = 0; i < count; i++) {
            slots.add(new Slot(k, minor.get(isCrowd ? random.nextInt(minor.size()) : i), Role.MINOR));
        }
        return slots;
    }

    boolean isBlended() {
        return role == Role.BODY || (role != Role.MINOR && !old.isThin);
    }

    /** Rates a donor: 0 if it is of the same kind, and 1 or more if it is a last resort. */
    double mismatch(Structure donor) {
        double excess = ratio(donor.volume, old.volume) - role.maxRatio;
        double mismatch = Math.max(0, excess) / 6;
        // Volumes are too few to be matched by their six faces.
        if (donor.cuts != old.cuts && !(isBlended() && old.source.isVolume())) {
            mismatch += isBlended() ? 0.3 : 1;
        }
        mismatch += donor.classes.equals(old.classes) ? 0 : 0.5;
        mismatch += donor.isThin == old.isThin ? 0 : 0.5;
        return mismatch + (role == Role.PAIRED && donor.isLeft() != old.isLeft() ? 10 : 0);
    }

    static double ratio(double one, double other) {
        return Math.max(one / other, other / one);
    }

    enum Role {
        BODY(1.5),
        MAIN(3),
        /** One of two main structures that keep their sides, like kidneys. */
        PAIRED(3),
        MINOR(2);

        /** The factor by which the volume of a donor may differ. */
        private final double maxRatio;

        Role(double maxRatio) {
            this.maxRatio = maxRatio;
        }
    }
}
