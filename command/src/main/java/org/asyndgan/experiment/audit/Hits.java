package org.asyndgan.experiment.audit;

/** The success count of an attack; {@code chance} is the success rate of random guessing. */
public record Hits(String name, long right, long trials, double chance) {

    public double share() {
        return (double) right / trials;
    }
}
