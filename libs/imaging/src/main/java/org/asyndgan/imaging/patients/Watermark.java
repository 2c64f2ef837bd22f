package org.asyndgan.imaging.patients;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.annotation.DicomLabel;
import org.asyndgan.imaging.annotation.DicomLabels;
import org.asyndgan.imaging.labels.Foreground;
import org.asyndgan.imaging.labels.PictureFolder;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.volume.MaskDigest;
import org.asyndgan.imaging.volume.VolumeFiles;

/**
 * The text by which AsynDGAN recognises its own images and masks, so that none is taken for a patient's.
 *
 * <p>It is the description of a NIfTI header or an RTSTRUCT, or the comment of a PNG file or a SEG. It therefore survives copying, renaming and
 * decompression, but not a tool that writes a new header. It names no run, site or patient.
 */
public final class Watermark {

    /** The mark of a synthetic image and of its label. */
    public static final String SYNTHETIC = "AsynDGAN synthetic case";

    /** A mask in a user's folder may have a sum in place of the hash, and no migration reaches it there. */
    private static final Pattern MARK = Pattern.compile(
            SYNTHETIC + "|AsynDGAN mask by (?<network>\\w+), (?:"
                    + "hash (?<hash>\\p{XDigit}+)(?: in (?<size>\\d+x\\d+x\\d+))?|sum (?<sum>\\d{1,18}) in (?<count>\\d{1,18}))\\.");

    /** The names that the cases of a data set get, which outlast a new header. */
    private static final Pattern SYNTHETIC_NAME = Pattern.compile("synthetic_\\d{5,}");

    private static final int HEADER_BYTES = 4096;

    private Watermark() {}

    /**
     * Returns the mark of a predicted mask.
     *
     * @param network identifies the network in up to 25 letters and digits
     * @param values of the scan's pixels, with the slices of a volume stacked
     */
    public static String ofPrediction(String network, Scan scan, IntUnaryOperator values) {
        MaskDigest digest = scan.volume()
                .map(volume -> volume.digest(values))
                .orElseGet(() -> MaskDigest.of(scan.width(), scan.height(), 1, values));
        return ofPrediction(network, digest.hash() + " in " + digest.size());
    }

    /** Returns the mark of a predicted RTSTRUCT or SEG with this hash. */
    public static String ofPrediction(String network, String hash) {
        return "AsynDGAN mask by " + network + ", hash " + hash + ".";
    }

    /** The network that has predicted a mask, even if the mask was corrected since; empty for any other file. */
    public static Optional<String> networkOf(Path mask) {
        return find(mask).map(mark -> mark.group("network"));
    }

    /** The origin of a file, or the least trusted one in a folder of segments. */
    public static Origin originOf(Path entry) {
        if (Files.isDirectory(entry)) {
            return VolumeFiles.isSegmentFolder(entry) || PictureFolder.isOne(entry)
                    ? leastTrusted(Listing.all(entry).stream().filter(Files::isRegularFile))
                    : Origin.USER;
        }
        if (dicomLabels(entry).anyMatch(label -> label.review() == DicomLabel.Review.APPROVED)) {
            return Origin.USER;
        }
        return find(entry).map(mark -> originOf(entry, mark)).orElse(Origin.USER);
    }

    /** The least trusted origin among a case's files, unless it has a synthetic one's name. */
    public static Origin originOf(CaseFiles files) {
        return SYNTHETIC_NAME.matcher(files.name()).matches()
                ? Origin.OWN_OUTPUT
                : leastTrusted(Stream.concat(files.scan().files().values().stream(), parts(files.label())));
    }

    /** A folder's DICOM labels count only where it is the label, because a prediction may lie among the slices of a scan. */
    private static Stream<Path> parts(Path label) {
        return Stream.concat(Stream.of(label), dicomLabels(label).map(DicomLabels.Summary::file))
                .distinct();
    }

    private static Stream<DicomLabels.Summary> dicomLabels(Path entry) {
        try {
            return VolumeFiles.isDicomLabel(entry) ? DicomLabels.in(entry).stream() : Stream.empty();
        } catch (CodedException _) {
            // Loading the case will fail, and explain why.
            return Stream.empty();
        }
    }

    private static Origin leastTrusted(Stream<Path> entries) {
        return entries.map(Watermark::originOf).max(Comparator.naturalOrder()).orElse(Origin.USER);
    }

    /** An unreadable mask passes, because loading its case will fail and explain why. */
    private static Origin originOf(Path mask, MatchResult mark) {
        if (mark.group("hash") != null) {
            return Foreground.digest(mask).map(now -> byHash(now, mark)).orElse(Origin.USER);
        }
        if (mark.group("sum") != null) {
            return Foreground.values(mask).map(now -> bySum(now, mark)).orElse(Origin.USER);
        }
        return Origin.OWN_OUTPUT;
    }

    /** Cropping or resampling changes the hash too, so a mask on another grid cannot show a correction. */
    private static Origin byHash(MaskDigest now, MatchResult mark) {
        if (!now.size().equals(Objects.requireNonNullElse(mark.group("size"), ""))) {
            return Origin.UNDECIDED;
        }
        return now.hash().equals(mark.group("hash")) ? Origin.OWN_OUTPUT : Origin.USER;
    }

    /** Another sum proves a correction, but the same sum proves nothing. */
    private static Origin bySum(IntSummaryStatistics now, MatchResult mark) {
        boolean isCorrected = now.getCount() == Long.parseLong(mark.group("count"))
                && now.getSum() != Long.parseLong(mark.group("sum"));
        return isCorrected ? Origin.USER : Origin.UNDECIDED;
    }

    /** Searches the start of a file in any format, because a converter may keep the text in another field. */
    private static Optional<MatchResult> find(Path file) {
        try {
            String start = new String(VolumeFiles.firstBytes(file, HEADER_BYTES), StandardCharsets.ISO_8859_1);
            String text = dicomLabels(file)
                    .map(DicomLabels.Summary::comment)
                    .findFirst()
                    .orElse(start);
            return MARK.matcher(text).results().findFirst();
        } catch (IOException e) {
            // Loading the case will fail, and explain why.
            return Optional.empty();
        }
    }

    /** Who has made a file, from the most to the least trusted. */
    public enum Origin {
        /** The file has no mark, or is a corrected or approved prediction. */
        USER,
        /** A prediction whose mark cannot show whether it was corrected. */
        UNDECIDED,
        /** Part of a synthetic case, or an uncorrected prediction. */
        OWN_OUTPUT
    }
}
