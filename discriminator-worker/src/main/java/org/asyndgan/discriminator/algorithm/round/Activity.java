package org.asyndgan.discriminator.algorithm.round;

/**
 * What a site is doing within a stage.
 *
 * @param description completes "The site is …"
 * @param steps 0 if the activity has no steps
 */
public record Activity(String description, long step, long steps) {

    public static Activity of(String description) {
        return new Activity(description, 0, 0);
    }
}
