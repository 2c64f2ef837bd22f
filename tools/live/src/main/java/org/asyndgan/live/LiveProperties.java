package org.asyndgan.live;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.core.annotation.Nullable;
import java.nio.file.Path;
import org.asyndgan.runtime.setting.Flag;

/** Settings of the live page. */
@Introspected
@ConfigurationProperties("asyndgan.live")
public record LiveProperties(
        @Flag(value = "TensorBoard log folder. A run's event file is rewritten on every start.", label = "DIR")
                @Nullable
                Path tensorboard) {}
