package org.asyndgan.generator.algorithm.shape;

import org.asyndgan.imaging.mask.Extent;

/** A pose whose second and third axes are rotated within the slices. */
record Axes(Pose pose, double cosine, double sine) {

    static Axes of(Pose pose, double angle) {
        return new Axes(pose, StrictMath.cos(angle), StrictMath.sin(angle));
    }

    /** The principal axes of the labelled voxels. */
    static Axes principal(Voxels mask, Extent extent) {
        double covariance = 0;
        for (int p = 0; p < mask.labels.length; p++) {
            if (mask.labels[p] > 0) {
                covariance += (mask.coordinate(p, 1) + 0.5 - extent.centre(1))
                        * (mask.coordinate(p, 2) + 0.5 - extent.centre(2))
                        / extent.count();
            }
        }
        double mean = (Statistics.square(extent.spread(1)) + Statistics.square(extent.spread(2))) / 2;
        double difference = Statistics.square(extent.spread(1)) - mean;
        double excess = StrictMath.hypot(difference, covariance);
        double[] spreads = {extent.spread(0), Math.sqrt(mean + excess), Math.sqrt(mean - excess)};
        return of(new Pose(extent::centre, axis -> spreads[axis]), StrictMath.atan2(covariance, difference) / 2);
    }

    /** The angle of the longer axis, in radians. */
    double angle() {
        return StrictMath.atan2(sine, cosine);
    }

    /** Converts standard deviations along the axes to voxels. */
    double[] position(double deep, double along, double across) {
        double major = along * pose.spread(1);
        double minor = across * pose.spread(2);
        return new double[] {
            pose.position(0, deep),
            pose.centre(1) + cosine * major - sine * minor,
            pose.centre(2) + sine * major + cosine * minor
        };
    }

    /** Converts voxels from the centre to standard deviations along the axes. */
    double[] offset(double z, double y, double x) {
        return new double[] {
            z / pose.spread(0), (cosine * y + sine * x) / pose.spread(1), (cosine * x - sine * y) / pose.spread(2)
        };
    }
}
