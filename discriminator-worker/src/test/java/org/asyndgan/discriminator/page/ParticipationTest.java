package org.asyndgan.discriminator.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.asyndgan.discriminator.page.Participation.Choice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ParticipationTest {

    @TempDir
    Path folder;

    private Participation started() {
        Participation participation = new Participation();
        participation.restore(folder.resolve("state/paused"));
        return participation;
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSE", "LEAVE"})
    void everyStartIsPausedUntilTheSiteChoosesToTakePart(Choice choice) throws IOException {
        started().choose(choice);

        assertThat(started().choice()).isEqualTo(Choice.PAUSE);
        started().choose(Choice.TAKE_PART);
        assertThat(started().choice()).isEqualTo(Choice.TAKE_PART);
    }

    @Test
    void aPauseThatCannotBeSavedIsReportedAndHolds() throws IOException {
        Participation participation = started();
        Files.writeString(folder.resolve("state"), "in the way");

        assertThatIOException().isThrownBy(() -> participation.choose(Choice.PAUSE));
        assertThat(participation.choice()).isEqualTo(Choice.PAUSE);
    }
}
