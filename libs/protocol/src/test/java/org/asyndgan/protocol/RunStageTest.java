package org.asyndgan.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunStageTest {

    @ParameterizedTest
    @CsvSource({
        "JOINING, true, 10, DRAFTING",
        "JOINING, false, 10, PAPER",
        "JOINING, true, 0, PAPER",
        "DRAFTING, false, 10, DRAFTING",
        "PAPER, true, 10, PAPER"
    })
    void onlyTheFirstSitesChooseTheNetworks(RunStage before, boolean hasDenoiser, long draftSteps, RunStage after) {
        var joined = new FoldRecord.MemberChange(
                new SiteId("mercy"), FoldRecord.Status.JOINED, 1, CopyCheckStatus.OFF, 1, hasDenoiser);

        assertThat(before.afterChanges(List.of(joined), draftSteps)).isEqualTo(after);
    }

    @ParameterizedTest
    @CsvSource({"JOINING, REFINING", "DRAFTING, PAPER", "REFINING, PAPER", "REFINING, DRAFTING", "PAPER, DRAFTING"})
    void refusesATransitionThatIsNotListed(RunStage from, RunStage to) {
        assertThatIllegalStateException().isThrownBy(() -> from.requireTransitionTo(to));
    }
}
