package org.asyndgan.live.view;

import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.protocol.EventData.Drafted;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.EventData.Trained;
import org.asyndgan.protocol.RunEvent;

/**
 * The numbers of an event, labelled for the live page.
 *
 * @param step the generator's step for its own events, and the U-Net's step for the trainer's
 * @param values by label, such as {@code adversarialLoss.mercy}; empty if the event has nothing to plot
 */
public record Scalars(long step, Map<String, Double> values) {

    public static Scalars of(RunEvent event) {
        if (event.data() instanceof Stepped stepped) {
            return new Scalars(event.step(), ofStep(stepped));
        } else if (event.data() instanceof Drafted drafted) {
            Map<String, Double> values = new TreeMap<>(Map.of("stepsPerSecond", drafted.stepsPerSecond()));
            drafted.loss().ifPresent(loss -> values.put("draftLoss", loss));
            return new Scalars(event.step(), values);
        } else if (event.data() instanceof Trained trained) {
            return new Scalars(
                    trained.step(), Map.of("loss", trained.loss(), "stepsPerSecond", trained.stepsPerSecond()));
        }
        return new Scalars(0, Map.of());
    }

    private static Map<String, Double> ofStep(Stepped stepped) {
        Map<String, Double> values = new TreeMap<>();
        values.put("stepsPerSecond", stepped.stepsPerSecond());
        values.put("millis", stepped.millis());
        values.put("learningRate", stepped.learningRate());
        values.put("drops", (double) stepped.drops());
        stepped.sites().forEach((site, part) -> {
            values.put("staleness." + site, (double) part.staleness());
            values.put("gradientNorm." + site, part.gradientNorm());
            values.put("adversarialLoss." + site, part.adversarialLoss());
            values.put("fakeScore." + site, part.fakeScore());
            part.discriminatorLoss().ifPresent(loss -> values.put("discriminatorLoss." + site, loss));
            part.realScore().ifPresent(score -> values.put("realScore." + site, score));
        });
        return values;
    }
}
