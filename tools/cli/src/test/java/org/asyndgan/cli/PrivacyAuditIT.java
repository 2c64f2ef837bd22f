package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code privacy audit} of a run. */
@Tag("release")
class PrivacyAuditIT {

    @TempDir
    Path folder;

    @Test
    void attacksEachSiteAndWritesNothingButItsNumbers() throws Exception {
        TinyTraining run = TinyTraining.in(folder);
        // Only mercy has the five training patients that a denoiser needs.
        run.write("mercy", 6);
        writeTextures(folder.resolve("data/mercy/images"), 7);
        markHeldOut(folder.resolve("data"), 2);
        run.train("audited", "--mode=sync", "--no-baselines", "--no-live", "--accept=all", "--draft-steps=3");
        Path path = run.runs().resolve("audited");
        List<String> before = inside(path);

        TinyTraining.succeed(audit(run));

        JsonNode numbers = numbers(path);
        for (String site : List.of("mercy", "north")) {
            assertThat(numbers.path(site).path("reconstructions"))
                    .hasSize(8)
                    .allSatisfy(attack -> assertThat(attack.required("members")).isNotEmpty());
        }
        assertThat(number(numbers, "mercy", "denoiser, relative to a weak one")).isBetween(0.0, 1.0);
        assertThat(numbers.path("mercy").path("fromDenoiser")).hasSize(3);
        assertThat(numbers.path("north").required("fromDenoiser")).isEmpty();
        assertThat(inside(path)).isEqualTo(with(before, "audit.json", "linkage.json"));
        assertThat(path.resolve("linkage.json")).content().contains("labels, aligned: calibrated");

        Files.delete(path.resolve("audit.json"));
        Files.delete(path.resolve("linkage.json"));
        markHeldOut(path.resolve("data"), 1);

        assertThat(TinyTraining.refused(audit(run))).contains("(ADG-325)");
        assertThat(path.resolve("audit.json")).doesNotExist();
        assertThat(path.resolve("linkage.json")).content().contains("labels, aligned: calibrated");
    }

    /** Replaces flat images, on which the site's check of its denoiser would compare nothing but resampled edges. */
    private static void writeTextures(Path images, int count) throws IOException {
        int side = TinyTraining.SIDE;
        for (int i = 0; i < count; i++) {
            var picture = new BufferedImage(side, side, BufferedImage.TYPE_BYTE_GRAY);
            int[] values =
                    new SplittableRandom(i).ints((long) side * side, 0, 256).toArray();
            picture.getRaster().setPixels(0, 0, side, side, values);
            assertThat(ImageIO.write(picture, "png", images.resolve(i + ".png").toFile()))
                    .isTrue();
        }
    }

    private String[] audit(TinyTraining run) {
        return new String[] {"privacy", "audit", "--run=audited", "--images=1", "--runs=" + run.runs()};
    }

    private JsonNode numbers(Path run) throws IOException {
        return new ObjectMapper().readTree(run.resolve("audit.json").toFile());
    }

    /** An attack's AUC. */
    private static double number(JsonNode numbers, String site, String attack) {
        for (JsonNode curve : numbers.path(site).path("membership")) {
            if (curve.path("name").asText().equals(attack)) {
                return curve.required("auc").required("value").asDouble();
            }
        }
        throw new AssertionError("No attack " + attack + " on " + site + " in " + numbers);
    }

    private static List<String> inside(Path path) throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    private static List<String> with(List<String> names, String... more) {
        List<String> all = new ArrayList<>(names);
        all.addAll(List.of(more));
        return all.stream().sorted().toList();
    }

    /** Holds out the last of mercy's seven and north's six cases; an audit needs at least two. */
    private static void markHeldOut(Path data, int samples) throws IOException {
        StringBuilder manifest = new StringBuilder("file,site,split\n");
        for (String site : new String[] {"mercy", "north"}) {
            int cases = site.equals("mercy") ? 7 : 6;
            for (int sample = 0; sample < cases; sample++) {
                manifest.append(sample)
                        .append(".png,")
                        .append(site)
                        .append(sample < cases - samples ? ",train\n" : ",test\n");
            }
        }
        Files.writeString(data.resolve("manifest.csv"), manifest);
    }
}
