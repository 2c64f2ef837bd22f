package org.asyndgan.lab.bench;

import java.time.Duration;

/** Kills without a delay. */
final class Kills {
    private Kills() {}

    static Kill sigkill(String victim, Phase phase, long at) {
        return new Kill(victim, phase, at, Duration.ZERO, false);
    }

    static Kill sigterm(String victim, Phase phase, long at) {
        return new Kill(victim, phase, at, Duration.ZERO, true);
    }
}
