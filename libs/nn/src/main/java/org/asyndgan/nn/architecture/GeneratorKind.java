package org.asyndgan.nn.architecture;

import java.util.function.Function;

/** The generators that a run can select. */
public enum GeneratorKind {
    /** Refines a draft of the image: {@link Refiner}. */
    REFINER(Refiner::new),
    /** Needs no draft: {@link DirectGenerator}. */
    DIRECT(DirectGenerator::new),
    /** The paper's {@link ResnetGenerator}, with transposed convolutions. */
    TRANSPOSED(ResnetGenerator::new);

    @SuppressWarnings("ImmutableEnumChecker") // the factories are stateless
    private final Function<GeneratorArchitecture.Options, GeneratorArchitecture> factory;

    GeneratorKind(Function<GeneratorArchitecture.Options, GeneratorArchitecture> factory) {
        this.factory = factory;
    }

    /** Builds the architecture for drafts that have the size of the images, or for none. */
    public GeneratorArchitecture architecture(
            int classes, int siteCode, int channels, int width, int blocks, double dropout) {
        return architecture(new GeneratorArchitecture.Options(
                classes, siteCode, channels, width, blocks, dropout, 1, /* seesMask= */ false, /* isRgb= */ false));
    }

    public GeneratorArchitecture architecture(GeneratorArchitecture.Options options) {
        return factory.apply(options);
    }
}
