package org.asyndgan.discriminator.stage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.stage.Facts.DenoiserState;
import org.asyndgan.discriminator.stage.Facts.Observed;
import org.asyndgan.discriminator.stage.Facts.Recorded;
import org.asyndgan.protocol.ParticipationState;
import org.junit.jupiter.api.Test;

class SiteStageTest {

    private static final Recorded APPROVED =
            new Recorded(true, false, Optional.empty(), true, Commitment.APPROVED, false);

    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void anApprovedRunGoesThroughTheWorkingStagesInOrder() {
        SiteStage starting = new SiteStage.Awaiting().next(new Facts(APPROVED, Observed.NOTHING));
        SiteStage denoising = starting.next(new Facts(APPROVED, Observed.NOTHING.with(DenoiserState.IN_TRAINING)));
        SiteStage answering = denoising.next(new Facts(APPROVED, Observed.NOTHING.with(DenoiserState.READY)));
        SiteStage later = answering.next(new Facts(APPROVED, Observed.NOTHING));
        SiteStage rounds = later.next(new Facts(
                new Recorded(true, false, Optional.empty(), true, Commitment.JOINED, true), Observed.NOTHING));

        assertThat(List.of(starting, denoising, answering, later, rounds))
                .extracting(SiteStage::label)
                .containsExactly("starting", "training its denoiser", "taking part", "taking part", "in the rounds");
    }

    @Test
    void noSequenceOfFactsLetsASiteWorkWithoutConsentOrHidesADecline() {
        Set<String> reached = new HashSet<>();
        SiteStage stage = new SiteStage.Starting();
        for (int step = 0; step < 20_000; step++) {
            SiteStage before = random.nextInt(10) == 0 ? new SiteStage.Starting() : stage;
            Facts facts = randomFacts();
            Recorded recorded = facts.recorded();
            stage = before.next(facts);
            reached.add(stage.label());

            boolean hasConsent = recorded.isOpen()
                    && recorded.isApproved()
                    && !recorded.isDeclined()
                    && recorded.pause().isEmpty();
            boolean isHindered = facts.observed().obstacle().isPresent()
                    || facts.observed().failure().isPresent()
                    || facts.observed().otherWork().isPresent()
                    || before instanceof SiteStage.Failed
                    || (before.isWorking() && facts.observed().wasPaused());
            assertThat(stage.isWorking())
                    .as("%s after %s with %s", stage, before, facts)
                    .isEqualTo(hasConsent && !isHindered);
            if (recorded.isOpen()
                    && recorded.commitment() != Commitment.NONE
                    && !(before instanceof SiteStage.Failed)) {
                assertThat(stage.participation().is(ParticipationState.DECLINED))
                        .as("%s with %s", stage, facts)
                        .isEqualTo(recorded.isDeclined());
            }
        }

        assertThat(reached).hasSize(11);
    }

    private Facts randomFacts() {
        return new Facts(
                new Recorded(
                        !rarely(), rarely(), sometimes(Pause.values()), !rarely(), any(Commitment.values()), rarely()),
                new Observed(
                        sometimes(Obstacle.Kind.values()).map(kind -> new Obstacle(kind, "")),
                        sometimes(new ErrorCode[] {ErrorCode.ANSWER_LIMIT, ErrorCode.OTHER_MASKS_SHARED}),
                        rarely(),
                        sometimes(OtherWork.values()),
                        any(DenoiserState.values())));
    }

    private boolean rarely() {
        return random.nextInt(8) == 0;
    }

    private <T> Optional<T> sometimes(T[] values) {
        return rarely() ? Optional.of(any(values)) : Optional.empty();
    }

    private <T> T any(T[] values) {
        return values[random.nextInt(values.length)];
    }
}
