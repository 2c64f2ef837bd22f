package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.asyndgan.cli.option.RunFlags;
import org.asyndgan.federation.Kit;
import org.asyndgan.imaging.layout.DatasetJson;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.setting.SettingsFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Each text file that users write is either read correctly or refused. */
class TextFilesTest {

    private static final String WORD = "Läsion";

    /** A valid file of each kind, which holds {@link #WORD}. */
    private static final Map<String, String> FILES = Map.of(
            "manifest.csv", "file,patient\r\na.png,Läsion\r\n",
            "dataset.json", "{\"labels\":\r\n{\"background\": 0, \"Läsion\": 1}}\r\n",
            "labelmap.txt", "background:0,0,0::\r\nLäsion:255,0,0::\r\n",
            "run.json", "{\"image\":\r\n{\"classNames\": [\"Läsion\"]}}\r\n",
            "site.yml", "asyndgan:\r\n  state: Läsion\r\n",
            "site.properties", "asyndgan.threads=1\r\nasyndgan.state=Läsion\r\n");

    @TempDir
    private Path site;

    @BeforeEach
    void writeACase() throws IOException {
        for (String kind : List.of("images", "labels")) {
            Path file = Files.createDirectory(site.resolve(kind)).resolve("a.png");
            ImageIO.write(new BufferedImage(2, 2, BufferedImage.TYPE_BYTE_GRAY), "png", file.toFile());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"manifest.csv", "dataset.json", "labelmap.txt", "run.json", "site.yml", "site.properties"})
    void readsUnicodeWithAByteOrderMarkAndRefusesOtherEncodings(String name) throws IOException {
        Path file = site.resolve(name);
        String plain = read(Files.writeString(file, FILES.get(name)));
        assertThat(plain).contains(WORD);

        for (Charset unicode : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertThat(read(Files.writeString(file, "\uFEFF" + FILES.get(name), unicode)))
                    .isEqualTo(plain);
        }

        Files.writeString(file, FILES.get(name), Charset.forName("windows-1252"));
        assertThatThrownBy(() -> read(file)).hasMessageContainingAll(name, "line 2", "UTF-8");

        Files.writeString(file, FILES.get(name).replace(WORD, "lesion"), StandardCharsets.UTF_16LE);
        assertThatThrownBy(() -> read(file)).hasMessageContainingAll(name, "line 1", "UTF-8");
    }

    /** A tilde stands for a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            dataset.json        | {"labels": {"background": 0, "kidney": 1, "kidney": 2}}      | kidney
            dataset.json        | {"labels": {"0": "background", "1": "kidney", "2": "kidney"}} | kidney
            dataset.json        | {"labels": {"background": 0}}, "channel_names": {"0": "CT"}} | ADG-221
            dataset.json        | {"labels": {"background": 0}} {"channel_names": {"0": "CT"}} | ADG-221
            dataset.json        | {'labels': {'background': 0, 'liver': 1}}                    | ADG-221
            dataset.json        | {"labels": ["background", "liver"]}                          | ADG-221
            dataset.json        | {"match_labels_by_index": "yes"}                             | true or false
            manifest.csv        | name;split~a.png;test                                        | no file column
            manifest.csv        | file,site~a.png,                                             | Line 2
            run.json            | {"image.size": 64, "image": {"size": 32}}                    | image.size twice
            site.properties     | asyndgan.state=C:\\users                                     | backslash
            asyndgan.properties | asyndgan.link.brokers=a:1~asyndgan.link.brokers=b:1          | twice
            """)
    void refusesWhatCouldBeMisread(String name, String text, String reason) throws IOException {
        Path file = Files.writeString(site.resolve(name), text.replace('~', '\n'));

        assertThatThrownBy(() -> read(file)).hasMessageContaining(reason);
    }

    @Test
    void readsClassNamesWithoutABackgroundButNotTheFileOfAnotherTool() throws IOException {
        Files.writeString(site.resolve("dataset.json"), "{\"labels\": {\"liver\": 1}}");
        assertThat(DatasetJson.in(site).classes()).containsEntry("liver", 1);

        Files.writeString(site.resolve("dataset.json"), "{\"labels\": [[\"a.png\", 6]]}");
        assertThat(DatasetJson.in(site)).isEqualTo(DatasetJson.NONE);
    }

    @Test
    void ignoresTheEmptyRowsAndNonBreakingSpacesOfASpreadsheet() throws IOException {
        Path file = site.resolve("manifest.csv");

        Files.writeString(file, "file,patient\u00a0\na.png\u00a0,\u00a0p1\n,\n , \n");

        assertThat(read(file)).isEqualTo("p1");
    }

    /** Reads a file as the product does, and describes the result. */
    private String read(Path file) {
        return switch (file.getFileName().toString()) {
            case "manifest.csv" -> SiteFolder.open(site).cases().get(0).namedPatient();
            case "dataset.json", "labelmap.txt" ->
                SiteFolder.open(site).description().toString();
            case "run.json" -> runFile(file).toString();
            case "asyndgan.properties" -> Kit.settings(site).toString();
            default -> SettingsFile.read(file).toString();
        };
    }

    private static Map<String, Object> runFile(Path file) {
        RunFlags flags = new RunFlags(RunSettings.DEFAULT);
        new CommandLine(CommandSpec.create()).addMixin("run", flags).parseArgs("--run-file=" + file);
        return flags.overrides();
    }
}
