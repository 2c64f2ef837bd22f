package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.asyndgan.discriminator.worker.PolicyProperties.Approval;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SitePolicyTest {

    private static final RunSettings RUN = RunSettings.DEFAULT.with("draft.siteSteps", 500);

    @ParameterizedTest
    @ValueSource(
            strings = {"draft.siteSteps=0..500", "draft.steps=0..500", "draft.siteSteps=0/500", "draft.steps=1..500"})
    void checksTheStepsThatAZeroStandsFor(String rule) {
        // Both are then a sixth of the run's steps.
        RunSettings derived = RUN.with(Map.of("draft.steps", 0, "draft.siteSteps", 0));

        policy(rule).check(derived.with("steps", 3000), true);
        assertThatThrownBy(() -> policy(rule).check(derived.with("steps", 3006), true))
                .hasMessageContainingAll("is 0", "means 501", "ADG-430");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "quorum",
                "deadline",
                "maxStaleness",
                "image.spacing",
                "image.loadSize",
                "image.sourceSize",
                "generator.samples",
                "discriminator.totalWeight"
            })
    void noRangeAllowsAZeroThatLeavesTheValueOpen(String path) {
        policy(path + "=0..100").check(RUN.with(path, 100), true);
        policy(path + "=0/100").check(RUN.with(path, 0), true);
        policy(path + "=any").check(RUN.with(path, 0), true);

        assertThatThrownBy(() -> policy(path + "=0..100").check(RUN.with(path, 0), true))
                .hasMessageContainingAll(path + " is 0", "leaves it open", "ADG-430");
    }

    @ParameterizedTest
    @CsvSource({
        "steps, 50000, 50001",
        "batchSize, 16, 17",
        "discriminator.learningRate, 1e-4, 9.9e-5",
        "discriminator.learningRate, 0.001, 0.0011",
        "discriminator.width, 64, 65",
        "discriminator.kind, MULTI_SCALE, PATCH",
        "loss, CROSS_ENTROPY, HINGE",
        "image.size, 32, 24",
        "image.size, 512, 520",
        "image.patch, 32, 24",
        "image.patch, 256, 264",
        "draft.siteSteps, 50000, 50001",
        "draft.unchecked, false, true",
        "image.views, 32, 33"
    })
    void declinesASettingBeyondItsDefaultRuleUnlessItIsAllowed(String path, String inside, String outside) {
        policy().check(RUN.with(path, inside), true);
        policy(path + "=" + outside).check(RUN.with(path, outside), true);
        policy(path + "=any").check(RUN.with(path, outside), true);

        assertThatThrownBy(() -> policy().check(RUN.with(path, outside), true))
                .hasMessageContainingAll(path + " is ", "ADG-430");
    }

    @Test
    void refusesExactOutlinesUnlessTheyAreAllowedOrNoneWouldLeave() {
        RunSettings exact = RUN.with(Map.of("image.body", true, "image.outline", "EXACT"));

        assertThatThrownBy(() -> policy().check(exact, true))
                .hasMessageContaining("image.outline is EXACT, but must be COARSE");
        policy().check(exact, false);
        policy().check(exact.with("image.body", false), true);
        policy("image.outline=EXACT").check(exact, true);
    }

    @Test
    void namesAllViolationsAndTreatsRunFlagsAsRules() {
        var policy = new SitePolicy(properties(Approval.AUTOMATIC), run -> run.with("image.size", 128));

        assertThatThrownBy(() -> policy.check(RUN.with(Map.of("steps", 60_000, "loss", "HINGE")), true))
                .hasMessageContainingAll("steps is 60000", "1..50000", "loss is HINGE", "image.size is 64", "128");
    }

    @Test
    void declinesAGeneratorThatIgnoresThePatchSize() {
        assertThatThrownBy(
                        () -> policy().check(RUN.with(Map.of("image.size", 512, "generator.kind", "TRANSPOSED")), true))
                .hasMessageContainingAll("image.patch is 256", "means 512", "ADG-430");
    }

    @Test
    void allowsBodyMasksWithAnyCtWindow() {
        policy().check(RUN.with(Map.of("image.body", true, "image.channels", List.of("CT:1000..1100"))), true);
    }

    @Test
    void requiresTenPatientsAndDoesNotSayHowManyThereAre() {
        policy().checkPatients(10);

        assertThatThrownBy(() -> policy().checkPatients(9))
                .hasMessageContaining("ADG-431")
                .hasMessageNotContaining("9");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "step=1..5",
                "steps",
                "steps=",
                "steps=5..1",
                "steps=1..",
                "steps=1...5",
                "steps=1-5",
                "steps=1..NaN",
                "loss=HINGES",
                "loss=1..2",
                "loss=HINGE/",
                "image-size=64",
                "steps=all"
            })
    void refusesAMistypedRule(String rule) {
        assertThatThrownBy(() -> policy(rule)).hasMessageContaining("ADG-503");
    }

    @Test
    void declinesOtherPretrainedWeightsWhateverItAllows() {
        var unchecked = new SitePolicy(
                properties(Approval.DANGEROUSLY_UNCHECKED, "draft.pretrained=any"), UnaryOperator.identity());

        assertThatThrownBy(() -> unchecked.check(RUN.with("draft.pretrained", "0".repeat(64)), true))
                .hasMessageContainingAll("draft.pretrained", "ADG-430");
    }

    @Test
    void theHospitalPageListsTheDefaults() throws IOException {
        assertThat(Files.readString(Path.of("../docs/hospital.md"))).contains(SitePolicy.DEFAULT_RULES);
    }

    @Test
    void theDefaultRulesAcceptTheLargePreset() throws IOException {
        String preset = Files.readString(Path.of("../libs/runs/src/main/resources/org/asyndgan/runs/plan/large.json"));
        RunSettings run = RunSettings.DEFAULT.with("image.size", 512).with(RunSettings.valuesIn(preset));

        assertThatCode(() -> policy().check(run, true)).doesNotThrowAnyException();
    }

    private static SitePolicy policy(String... allow) {
        return new SitePolicy(properties(Approval.MANUAL, allow), UnaryOperator.identity());
    }

    private static PolicyProperties properties(Approval approval, String... allow) {
        return new PolicyProperties(approval, 10, List.of(allow));
    }
}
