package org.asyndgan.imaging.prepared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.IntStream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests inputs as spreadsheets, scanners and data management tools write them. */
class UnusualInputsTest {

    private static final int SIDE = 48;

    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\uFEFFfile,split\r\n00.png,train\r\n01.png,test\r\n", // Excel's "CSV UTF-8"
                "file,split,\n00.png,train,\n01.png,test,\n", // empty last column
                "file,split\r00.png,train\r01.png,test\r", // classic Mac OS
                "file,split\n\n00.png,train\n\n01.png,test\n\n",
                "file,split,patient\n00.png,train,\"Doe, \"\"Jo\"\"\"\n01.png,test,Roe"
            })
    void readsAManifestInAnyCommonDialect(String manifest) throws IOException {
        assertThat(siteWith(manifest).cases()).extracting(CaseFiles::split).containsExactly(Split.TRAIN, Split.TEST);
    }

    @Test
    void readsAnUpperCaseManifestInATurkishLocale() throws IOException {
        Locale original = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("tr"));
        try {
            assertThat(siteWith("FILE,SPLIT\n00.png,TRAIN\n01.png,TEST\n").cases())
                    .extracting(CaseFiles::split)
                    .containsExactly(Split.TRAIN, Split.TEST);
        } finally {
            Locale.setDefault(original);
        }
    }

    @Test
    void followsSymbolicLinksToFoldersAndFiles() throws IOException {
        TestImages.site(root.resolve("store"), 1);
        Path labels = Files.createDirectories(root.resolve("mercy/labels"));
        Files.createSymbolicLink(root.resolve("mercy/images"), root.resolve("store/images"));
        Files.createSymbolicLink(labels.resolve("00.png"), root.resolve("store/labels/00.png"));

        assertThat(SiteFolder.open(root.resolve("mercy")).cases()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LZW", "Deflate", "PackBits"})
    void readsATiledCompressedTiff(String compression) throws IOException {
        RawImage image = ImageDecoder.read(tiff(compression, 1)).shown();

        assertThat(image).hasToString("uint8[1, 48, 48]");
        assertThat(ImageFileTest.samples(image)).containsExactly(pixels());
    }

    @Test
    void refusesAMultiPageTiff() throws IOException {
        Path file = tiff("LZW", 3);

        assertThatThrownBy(() -> ImageDecoder.read(file)).hasMessageContainingAll("ADG-206", "3 images");
    }

    private SiteFolder siteWith(String manifest) throws IOException {
        TestImages.site(root, 2);
        Files.writeString(root.resolve("manifest.csv"), manifest);
        return SiteFolder.open(root);
    }

    private static int[] pixels() {
        return IntStream.range(0, SIDE * SIDE).map(i -> i % 251).toArray();
    }

    private Path tiff(String compression, int pages) throws IOException {
        BufferedImage page = TestImages.filled(BufferedImage.TYPE_BYTE_GRAY, SIDE, 1, pixels());
        ImageWriter writer = jdkTiffWriter();
        ImageWriteParam format = writer.getDefaultWriteParam();
        format.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
        format.setCompressionType(compression);
        format.setTilingMode(ImageWriteParam.MODE_EXPLICIT);
        format.setTiling(32, 32, 0, 0);
        Path file = root.resolve("a.tif");
        try (ImageOutputStream out = ImageIO.createImageOutputStream(file.toFile())) {
            writer.setOutput(out);
            writer.prepareWriteSequence(null);
            for (int i = 0; i < pages; i++) {
                writer.writeToSequence(new IIOImage(page, null, null), format);
            }
            writer.endWriteSequence();
        }
        return file;
    }

    /** Returns the JDK's writer, which supports tiles and is independent of the reader under test. */
    private static ImageWriter jdkTiffWriter() {
        var writers = ImageIO.getImageWritersByFormatName("tiff");
        ImageWriter writer = writers.next();
        while (!writer.getClass().getName().startsWith("com.sun.")) {
            writer = writers.next();
        }
        return writer;
    }
}
