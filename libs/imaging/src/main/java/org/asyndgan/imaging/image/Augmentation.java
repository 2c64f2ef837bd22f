package org.asyndgan.imaging.image;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** The flips and rotations that augment training samples, chosen uniformly at random. */
public enum Augmentation {
    NONE(Dihedral.IDENTITY),
    /** Horizontal flips only, for anatomical images, which have a fixed vertical orientation. */
    MIRROR(Dihedral.IDENTITY, Dihedral.LEFT_RIGHT),
    /** Horizontal and vertical flips. */
    FLIPS(Dihedral.IDENTITY, Dihedral.LEFT_RIGHT, Dihedral.UP_DOWN, new Dihedral(2)),
    /** All eight symmetries of the square, for cells and tissue, which have no fixed orientation. */
    DIHEDRAL(IntStream.range(0, 8).mapToObj(Dihedral::new).toArray(Dihedral[]::new));

    // The array is never exposed or modified.
    @SuppressWarnings("ImmutableEnumChecker")
    private final Dihedral[] symmetries;

    Augmentation(Dihedral... symmetries) {
        this.symmetries = symmetries;
    }

    /** All symmetries, identity first. */
    public List<Dihedral> symmetries() {
        return List.of(symmetries);
    }

    /** The symmetries that do not swap the axes, identity first; used for test-time augmentation. */
    public List<Dihedral> flips() {
        return Arrays.stream(symmetries).filter(one -> one.element() % 2 == 0).toList();
    }

    /** A description for reports. */
    public String description() {
        return switch (this) {
            case NONE -> "none";
            case MIRROR -> "horizontal flips";
            case FLIPS -> "horizontal and vertical flips";
            case DIHEDRAL -> "flips and rotations";
        };
    }

    public Dihedral sample(SplittableRandom random) {
        return symmetries[random.nextInt(symmetries.length)];
    }
}
