package org.asyndgan.nn.architecture;

import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;

/** Builds the generators and discriminators that a run can select. */
public final class Architectures {

    private Architectures() {}

    public static GeneratorArchitecture of(GeneratorKind kind, GeneratorArchitecture.Options options) {
        return switch (kind) {
            case REFINER -> new Refiner(options);
            case DIRECT -> new DirectGenerator(options);
            case TRANSPOSED -> new ResnetGenerator(options);
        };
    }

    /** Builds a generator for drafts that have the size of the images, or for none. */
    public static GeneratorArchitecture of(
            GeneratorKind kind, int classes, int siteCode, int channels, int width, int blocks, double dropout) {
        return of(
                kind,
                new GeneratorArchitecture.Options(
                        classes,
                        siteCode,
                        channels,
                        width,
                        blocks,
                        dropout,
                        1,
                        /* seesMask= */ false,
                        /* isRgb= */ false));
    }

    /** Builds a discriminator; {@link DiscriminatorArchitecture.Options} describes the arguments. */
    public static DiscriminatorArchitecture of(
            DiscriminatorKind kind, int classes, int channels, int width, int layers) {
        var options = new DiscriminatorArchitecture.Options(classes, channels, width, layers);
        return switch (kind) {
            case MULTI_SCALE -> new MultiScaleDiscriminator(options);
            case PATCH -> new PatchDiscriminator(options);
        };
    }
}
