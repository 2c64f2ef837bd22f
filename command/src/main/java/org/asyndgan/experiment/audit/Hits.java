package org.asyndgan.experiment.audit;

/** How often an attack was right; {@code chance} is the success rate of guessing. */
public record Hits(String name, long right, long trials, double chance) {

    public double share() {
        return (double) right / trials;
    }
}
