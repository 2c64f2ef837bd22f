package org.asyndgan.nn.architecture;

import java.util.function.Function;

/** The discriminators that a run can select. */
public enum DiscriminatorKind {
    /** Scores each class at three scales: {@link MultiScaleDiscriminator}. */
    MULTI_SCALE(MultiScaleDiscriminator::new),
    /** Conditional PatchGAN on mask and image: {@link PatchDiscriminator}. */
    PATCH(PatchDiscriminator::new);

    @SuppressWarnings("ImmutableEnumChecker") // the factories are stateless
    private final Function<DiscriminatorArchitecture.Options, DiscriminatorArchitecture> factory;

    DiscriminatorKind(Function<DiscriminatorArchitecture.Options, DiscriminatorArchitecture> factory) {
        this.factory = factory;
    }

    /** Builds the architecture; {@link DiscriminatorArchitecture.Options} describes the arguments. */
    public DiscriminatorArchitecture architecture(int classes, int channels, int width, int layers) {
        return factory.apply(new DiscriminatorArchitecture.Options(classes, channels, width, layers));
    }
}
