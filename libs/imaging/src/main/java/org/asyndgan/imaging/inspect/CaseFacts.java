package org.asyndgan.imaging.inspect;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.labels.LabelSurvey;
import org.asyndgan.imaging.prepared.CaseSurvey;
import org.asyndgan.imaging.prepared.LabelCoverage;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;

/** All that an inspection needs to know about one case. It depends only on the case's files, so it can be cached. */
public record CaseFacts(
        Grid grid,
        Channels channels,
        Pixels image,
        Labels label,
        Map<Integer, ClassSums> classes,
        List<String> remarks) {

    /** Only stores the facts in a cache, for a later preparation that needs them. */
    public static final CaseSurvey<CaseFacts> FOR_LATER =
            new CaseSurvey<>(CaseFacts.class, CaseFacts::of, (_, _) -> {});

    public static CaseFacts of(LoadedCase loaded) {
        Scan scan = loaded.scan();
        return new CaseFacts(
                Grid.of(scan),
                new Channels(
                        scan.channelNumbers(), scan.channelNames(), scan.suggestedChannels(), scan.constantChannels()),
                Pixels.of(loaded),
                Labels.of(loaded),
                ClassSums.of(scan, loaded.label()::at, scan.suggestedChannels()),
                scan.volume().map(Slices::remarks).orElse(List.of()));
    }

    private static BigInteger digestOf(RawImage image) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(image.toString().getBytes(StandardCharsets.UTF_8));
        image.digestInto(digest);
        return new BigInteger(1, digest.digest());
    }

    /** The native size of a case. Spacings are in mm for a volume, and 1 for a picture. */
    public record Grid(
            Plane plane,
            int slices,
            int height,
            int width,
            double sliceSpacing,
            double rowSpacing,
            double columnSpacing) {

        static Grid of(Scan scan) {
            double[] spacing = scan.spacing();
            Plane plane = scan.volume().map(Slices::plane).orElse(Plane.NONE);
            return new Grid(plane, scan.slices(), scan.height(), scan.width(), spacing[0], spacing[1], spacing[2]);
        }

        /** The size of a slice at the run's scale, before padding. */
        public Resize scaled(DatasetSettings run) {
            return run.scaled(height, width, rowSpacing, columnSpacing);
        }
    }

    record Channels(List<Integer> numbers, List<String> names, List<Modality> suggested, List<String> constant) {}

    /** Describes the {@link Scan#preview}. A volume has an empty thumbnail. */
    record Pixels(
            BigInteger digest,
            int hashOfAllChannels,
            int bits,
            int darkest,
            int brightest,
            boolean turned,
            boolean floats,
            double bodyShare,
            List<Float> thumbnail) {

        static Pixels of(LoadedCase loaded) {
            Scan scan = loaded.scan();
            RawImage image = scan.preview();
            int darkest = Integer.MAX_VALUE;
            int brightest = 0;
            for (int i = 0; i < image.size(); i++) {
                darkest = Math.min(darkest, image.at(i));
                brightest = Math.max(brightest, image.at(i));
            }
            List<Float> thumbnail = scan.volume().isEmpty() ? OrientationSurvey.thumbnail(image) : List.of();
            return new Pixels(
                    digestOf(image),
                    scan.contentHash(),
                    image.bits(),
                    darkest,
                    brightest,
                    loaded.isTurned(),
                    scan.isFloat(),
                    scan.bodyShare(),
                    thumbnail);
        }

        boolean isUniform() {
            return darkest == brightest;
        }
    }

    /** Describes the label, of whose {@code pixels} a number are {@code background}. */
    record Labels(
            BigInteger digest,
            int hashOfIgnored,
            List<Integer> storedValues,
            int pixels,
            int background,
            boolean whiteZero,
            boolean liesInAir,
            List<String> hiddenSegments,
            LabelSurvey survey,
            LabelCoverage coverage,
            MaskFit fit) {

        static Labels of(LoadedCase loaded) {
            RawImage label = loaded.label();
            var survey = new LabelSurvey();
            survey.add(label);
            return new Labels(
                    digestOf(label),
                    loaded.ignored().hashCode(),
                    loaded.storedValues(),
                    label.size(),
                    label.histogram()[0],
                    loaded.isWhiteZero(),
                    loaded.scan().hasLabelsInAir(label::at),
                    loaded.hiddenSegments(),
                    survey,
                    LabelCoverage.of(loaded),
                    MaskFit.of(loaded));
        }
    }
}
