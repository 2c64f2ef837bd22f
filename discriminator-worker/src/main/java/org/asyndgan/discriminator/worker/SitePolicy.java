package org.asyndgan.discriminator.worker;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.worker.PolicyProperties.Approval;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.setting.Settings;

/**
 * The runs that a site may join: allowed values for run settings, and a minimum number of patients.
 *
 * <p>The centre chooses a run's settings, and some of them determine how much an answer reveals about individual
 * images.
 */
final class SitePolicy {

    private static final String OUTLINE = "image.outline";

    /** The default rules, in the syntax of {@code --allow}. docs/hospital.md gives the reason for each. */
    static final List<String> DEFAULT_RULES = List.of(
            // Each step queries the discriminator, and more steps make memorisation more likely.
            "steps=1..50000",
            "batchSize=1..16",
            // At a low rate the discriminator barely changes between queries; at a high rate it overfits the last
            // image.
            "discriminator.learningRate=0.0001..0.001",
            "discriminator.width=1..64",
            // PATCH is excluded: a deep one sees a whole mask, so it can memorise the image that belongs to it.
            "discriminator.kind=MULTI_SCALE",
            // HINGE is excluded: its gradient is zero beyond the margin, so a centre could freeze the discriminator.
            "loss=CROSS_ENTROPY/LEAST_SQUARES",
            "image.size=32..512",
            "image.patch=32..256",
            "image.views=1..32",
            // The exact outlines of a head show its face.
            OUTLINE + "=COARSE",
            // These bound the time and memory of the site's own training. A longer one also memorises more.
            "draft.size=32..128",
            "draft.steps=0..40000",
            "draft.siteSteps=0..50000",
            // Otherwise the site could answer from weights that are one step away from the public ones.
            "draft.unchecked=false",
            // Each round can disclose the U-Net's weights once more, and a longer training memorises more.
            "segmentation.rounds=0..5",
            "segmentation.steps=1..5000",
            "segmentation.batchSize=1..16",
            "segmentation.width=1..32",
            "segmentation.learningRate=0.0005..0.01",
            "generator.realMasks=false");

    private final Map<String, Rule> rules = new LinkedHashMap<>();
    private final PolicyProperties properties;
    private final UnaryOperator<RunSettings> runFlags;

    /** Creates the policy; each run flag adds a rule that allows one value. Throws ADG-503 for an invalid rule. */
    SitePolicy(PolicyProperties properties, UnaryOperator<RunSettings> runFlags) {
        this.properties = properties;
        this.runFlags = runFlags;
        List<String> texts = new ArrayList<>();
        if (approval() != Approval.DANGEROUSLY_UNCHECKED) {
            texts.addAll(DEFAULT_RULES);
        }
        texts.addAll(properties.allow());
        for (String text : texts) {
            Rule rule = Settings.mapped(PolicyProperties.PREFIX + ".allow", () -> Rule.parse(text));
            rules.put(rule.path(), rule);
        }
    }

    Approval approval() {
        return properties.approval();
    }

    /** The rules in force, by run setting. */
    Map<String, String> rules() {
        Map<String, String> texts = new LinkedHashMap<>();
        rules.forEach((path, rule) -> texts.put(path, rule.allowed()));
        return texts;
    }

    /**
     * Throws ADG-430 if a run setting is not allowed. The message may be sent to the centre.
     *
     * @param disclosesOutlines false if the site withholds its outlines or has already sent them, so that their detail is moot
     */
    void check(RunSettings run, boolean disclosesOutlines) {
        List<String> violations = new ArrayList<>();
        Optional<Map<String, Object>> flagged = flagged(run);
        run.values().forEach((path, value) -> {
            Object wanted = flagged.map(values -> values.get(path)).orElse(value);
            Optional<String> violation = Optional.ofNullable(rules.get(path))
                    .filter(_ -> !path.equals(OUTLINE)
                            || (disclosesOutlines && run.image().body()))
                    .flatMap(rule -> rule.violation(value, run.resolved(path)));
            if (violation.isPresent()) {
                violations.add(violation.get());
            } else if (!wanted.equals(value)) {
                violations.add(path + " is " + value + ", but must be " + wanted);
            }
        });
        if (!new RunNetworks(run).hasBuiltInWeights()) {
            violations.add("draft.pretrained names other weights than the site's version of AsynDGAN has");
        }
        if (flagged.isEmpty()) {
            violations.add("the site's run file contradicts its other settings");
        }
        if (!violations.isEmpty()) {
            throw new CodedException(
                    ErrorCode.OUTSIDE_POLICY,
                    "The run is outside the site's policy: " + String.join("; ", violations) + ".");
        }
    }

    /** Applies the rules that depend on the data. Throws ADG-430 or 431, which may be sent to the centre. */
    void check(SiteImages images, SharedMasks masks, CopyCheck.Mode copyCheck) {
        RunSettings run = images.run();
        checkPatients(images.patientCount());
        if (!allowsResolution(images)) {
            throw new CodedException(
                    ErrorCode.OUTSIDE_POLICY,
                    "At the run's scale, images are smaller than the policy's image.size of "
                            + rules.get("image.size").allowed()
                            + ". The centre can use a finer --image-spacing, or the site can remove its smallest"
                            + " images or lower the minimum with --allow image.size=MIN..MAX.");
        }
        // The centre chooses the scale, and must not be able to turn the copy check off with it.
        if (copyCheck == CopyCheck.Mode.PAUSE && CopyCheck.wouldSkipMostImages(run, masks)) {
            throw new CodedException(
                    ErrorCode.OUTSIDE_POLICY,
                    "Most images are too empty for the copy check at the run's scale. The centre can use a finer"
                            + " --image-spacing, or the site can set --copy-check off.");
        }
    }

    /** A small image in a large frame is as easy to attack as a small image size. */
    boolean allowsResolution(SiteImages images) {
        Rule sizes = rules.get("image.size");
        return sizes == null
                || IntStream.rangeClosed(1, images.smallest().pixels()).anyMatch(sizes.allows()::test);
    }

    private Optional<Map<String, Object>> flagged(RunSettings run) {
        try {
            return Optional.of(runFlags.apply(run).values());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Throws ADG-431 if the site has too few patients. The message may be sent to the centre, so it omits the count.
     */
    void checkPatients(long patients) {
        if (approval() != Approval.DANGEROUSLY_UNCHECKED && patients < properties.minPatients()) {
            throw new CodedException(
                    ErrorCode.TOO_FEW_PATIENTS,
                    "The site has fewer training patients than its policy requires (--min-patients).");
        }
    }

    /** A rule that allows {@code any} value, an inclusive range {@code MIN..MAX}, or slash-separated values. */
    private record Rule(String path, String allowed, Predicate<Object> allows) {

        static Rule parse(String text) {
            String[] sides = text.strip().split("=", 2);
            Map<String, Object> defaults = RunSettings.DEFAULT.values();
            if (sides.length != 2 || !defaults.containsKey(sides[0])) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not a rule such as steps=1..50000 for one of the run" + " settings "
                                + String.join(", ", defaults.keySet()));
            }
            String path = sides[0];
            String allowed = sides[1];
            if (allowed.equals("any")) {
                return new Rule(path, allowed, value -> true);
            }
            if (allowed.contains("..") && defaults.get(path) instanceof Number) {
                return new Rule(path, allowed, range(text, allowed));
            }
            List<Object> values = Arrays.stream(allowed.split("/", -1))
                    .map(value -> RunSettings.DEFAULT.with(path, value).values().get(path))
                    .toList();
            return new Rule(path, allowed, values::contains);
        }

        /** A range cannot bound a value that the run leaves open, so only a rule that names the 0 allows it. */
        Optional<String> violation(Object written, Optional<Object> resolved) {
            if (resolved.map(allows::test).orElseGet(() -> !allowed.contains("..") && allows.test(written))) {
                return Optional.empty();
            }
            String meaning = resolved.map(value -> value.equals(written) ? "" : ", which in this run means " + value)
                    .orElse(", which leaves it open");
            return Optional.of(path + " is " + written + meaning + ", but must be " + allowed);
        }

        private static Predicate<Object> range(String text, String allowed) {
            String[] ends = allowed.split("\\.\\.", 2);
            String number = "-?\\d+(\\.\\d+)?([eE]-?\\d{1,3})?";
            if (!ends[0].matches(number) || !ends[1].matches(number) || compare(ends[0], ends[1]) > 0) {
                throw new IllegalArgumentException("'" + text + "' is not a valid range; use MIN..MAX");
            }
            return value -> compare(ends[0], value) <= 0 && compare(value, ends[1]) <= 0;
        }

        private static int compare(Object left, Object right) {
            return new BigDecimal(left.toString()).compareTo(new BigDecimal(right.toString()));
        }
    }
}
