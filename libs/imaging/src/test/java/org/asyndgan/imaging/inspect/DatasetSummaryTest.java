package org.asyndgan.imaging.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.util.Arrays;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.TestImages;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.scan.Modality;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetSummaryTest {

    @TempDir
    Path root;

    @Test
    void agreesOnTheClassesOfAllSites() {
        int[] label = new int[64];
        label[0] = 128;
        TestImages.grey(root.resolve("mercy/images/a.png"), 8, new int[64]);
        TestImages.grey(root.resolve("mercy/labels/a.png"), 8, label);
        TestImages.site(root.resolve("st-mary"), 1);

        assertThat(summary().classes()).hasToString("0, 128, 255");
    }

    @Test
    void makesTheBackgroundClass0WhetherItOccursOrNot() {
        int[] label = new int[64];
        Arrays.fill(label, 7);
        TestImages.grey(root.resolve("mercy/images/a.png"), 8, new int[64]);
        TestImages.grey(root.resolve("mercy/labels/a.png"), 8, label);

        assertThat(summary().classes()).hasToString("0, 7");
    }

    /** The values 1 to 128 reach the class limit, but 0 is a class too. */
    @Test
    void countsTheBackgroundThatDoesNotOccur() {
        int[] label = new int[128];
        Arrays.setAll(label, i -> i + 1);
        TestImages.grey(root.resolve("mercy/images/a.png"), 16, new int[128]);
        TestImages.grey(root.resolve("mercy/labels/a.png"), 16, label);

        assertThatThrownBy(this::summary)
                .isInstanceOf(DatasetException.class)
                .hasMessageStartingWith("The labels under " + root + " contain 128 different values besides 0, but each"
                        + " value is a class and the limit is 128.");
    }

    @Test
    void summarisesEachSite() {
        TestImages.site(root.resolve("mercy"), 6);

        DatasetSummary.Site mercy = summary().sites().get(0);

        assertThat(mercy.cases(Split.TRAIN)).isEqualTo(5);
        assertThat(mercy.cases(Split.TEST)).isEqualTo(1);
        assertThat(mercy.sizes()).containsExactly(entry("8 x 8", 6));
        assertThat(mercy.darkest()).isZero();
        assertThat(mercy.brightest()).isEqualTo(200);
        assertThat(mercy.labelValues()).containsExactly(0, 255);
        assertThat(mercy.foreground()).isCloseTo(1.0 / 64, within(1e-12));
        assertThat(mercy.bits()).isEqualTo(8);
    }

    @Test
    void findsTheMinimumAndTypicalShorterSide() {
        TestImages.site(root.resolve("mercy"), 3);
        TestImages.grey(root.resolve("st-mary/images/a.png"), 4, new int[4 * 6]);
        TestImages.grey(root.resolve("st-mary/labels/a.png"), 4, new int[4 * 6]);
        TestImages.grey(root.resolve("st-mary/images/b.png"), 16, new int[16 * 20]);
        TestImages.grey(root.resolve("st-mary/labels/b.png"), 16, new int[16 * 20]);

        assertThat(summary().profile().grid().minShorterSide()).isEqualTo(4);
        assertThat(summary().profile().grid().shorterSide()).isEqualTo(8);
    }

    @Test
    void needsThreeChannelsIfAnyImageIsInColour() {
        int[] colour = new int[192];
        colour[0] = 9;
        TestImages.site(root.resolve("mercy"), 1);
        TestImages.rgb(root.resolve("mercy/images/99.png"), 8, colour);
        TestImages.grey(root.resolve("mercy/labels/99.png"), 8, new int[64]);

        assertThat(Modality.names(summary().profile().channels())).isEqualTo(Modality.RGB);
    }

    @Test
    void refusesLabelsThatMarkNothing() {
        TestImages.grey(root.resolve("mercy/images/a.png"), 8, new int[64]);
        TestImages.grey(root.resolve("mercy/labels/a.png"), 8, new int[64]);

        assertThatThrownBy(this::summary)
                .isInstanceOf(DatasetException.class)
                .hasMessage("The labels under " + root + " contain only the value 0, the background. At least one label"
                        + " must contain a foreground value. (ADG-214)");
    }

    @Test
    void refusesLabelsThatAreNotClasses() {
        // 255 separate pixels.
        int[] label = new int[32 * 32];
        Arrays.setAll(label, p -> p % 2 == 0 && p / 32 % 2 == 0 ? p / 64 * 16 + p % 32 / 2 : 0);
        TestImages.grey(root.resolve("mercy/images/a.png"), 32, new int[label.length]);
        TestImages.grey(root.resolve("mercy/labels/a.png"), 32, label);

        assertThatThrownBy(this::summary)
                .isInstanceOf(DatasetException.class)
                .hasMessage("With label " + root.resolve("mercy/labels/a.png") + ", the site's labels contain 256"
                        + " different values, but each value is a class and the limit is 128. If the values are"
                        + " instance ids, merge them with --label-map 1-65535=1; if they are anatomical structures,"
                        + " merge or drop some, for example with --label-map 1-90=1,91-65535=0; if the labels were"
                        + " JPEG-compressed or resized, export them again with one value per class. (ADG-214)");
    }

    private DatasetSummary summary() {
        return DatasetSummary.of(DatasetFolder.open(root));
    }
}
