package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.imaging.dataset.PngFile;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.SettingsException;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SitePropertiesTest {

    @ParameterizedTest
    @CsvSource({
        "privacy-unit=patient, without privacy-epsilon the site has no differential privacy",
        "privacy-epsilon=3, Setting asyndgan.site.privacy-ledger is missing",
        "privacy-epsilon=0 privacy-ledger=l, asyndgan.site.privacy-epsilon is 0.0",
        "privacy-epsilon=Infinity privacy-ledger=l, ADG-502",
        "privacy-epsilon=NaN privacy-ledger=l, ADG-502",
        "privacy-epsilon=0.5 privacy-ledger=l privacy-delta=1, asyndgan.site.privacy-delta is 1.0",
        "privacy-epsilon=0.5 privacy-ledger=l privacy-delta=0, asyndgan.site.privacy-delta is 0.0",
        "privacy-epsilon=0.5 privacy-ledger=l privacy-batch=0, asyndgan.site.privacy-batch is 0",
        "privacy-epsilon=3 privacy-ledger=l send-real-scores=true, does not cover scores of real images",
        "privacy-epsilon=3 privacy-ledger=state/l, inside the state folder",
        "privacy-epsilon=3 privacy-ledger=l privacy-unit=patient, needs the patient of every training image",
        "privacy-epsilon=3 privacy-ledger=l initial-weights=d.safetensors, There is no setting asyndgan.site.initial-weights"
    })
    void refusesIneffectivePrivacySettings(String settings, String why) {
        Map<String, Object> all = new HashMap<>();
        for (String setting : (settings + " name=mercy data=../samples/nuclei/fluorescence-a").split(" ", -1)) {
            all.put("asyndgan.site." + setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }

        assertThatThrownBy(() -> SiteImages.list(Settings.bind(arguments(all), SiteProperties.class), Path.of("state")))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(why);
    }

    @Test
    void checksForCopiesByDefaultButNeverUnderDifferentialPrivacy() {
        Map<String, Object> all = new HashMap<>(Map.of("asyndgan.site.name", "mercy", "asyndgan.site.data", "data"));
        assertThat(Settings.bind(arguments(all), SiteProperties.class).effectiveCopyCheck())
                .isEqualTo(CopyCheck.Mode.PAUSE);

        all.putAll(Map.of("asyndgan.site.privacy-epsilon", "0.5", "asyndgan.site.privacy-ledger", "ledger"));

        assertThat(Settings.bind(arguments(all), SiteProperties.class).effectiveCopyCheck())
                .isEqualTo(CopyCheck.Mode.OFF);
    }

    @Test
    void oneImageWithoutAPatientDoesNotWeakenTheUnitSilently(@TempDir Path data) throws IOException {
        for (String kind : List.of("images", "labels")) {
            Files.createDirectory(data.resolve(kind));
            for (String file : List.of("a.png", "b.png")) {
                PngFile.write(data.resolve(kind).resolve(file), new int[1], 1, 1, 1, false);
            }
        }
        Files.writeString(data.resolve("manifest.csv"), "file,split,patient\na.png,train,p1\nb.png,train,\n");
        Map<String, Object> all = new HashMap<>(Map.of(
                "asyndgan.site.name", "mercy",
                "asyndgan.site.data", data.toString(),
                "asyndgan.site.privacy-epsilon", "3",
                "asyndgan.site.privacy-ledger", "ledger"));

        assertThatThrownBy(() -> SiteImages.list(Settings.bind(arguments(all), SiteProperties.class), Path.of("state")))
                .hasMessageContainingAll("ADG-503", "some training images", "privacy-unit=image");

        all.put("asyndgan.site.privacy-unit", "image");
        assertThat(SiteImages.list(Settings.bind(arguments(all), SiteProperties.class), Path.of("state"))
                        .cases(Split.TRAIN))
                .hasSize(2);
    }

    private static WorkerArguments arguments(Map<String, Object> flags) {
        return new WorkerArguments(flags, Map.of(), UnaryOperator.identity());
    }
}
