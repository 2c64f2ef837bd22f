package org.asyndgan.kafka.codec;

import java.util.Locale;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.schemas.RejectionField;
import org.asyndgan.schemas.RejectionKind;
import org.asyndgan.schemas.ShareField;
import org.asyndgan.schemas.VersionField;

/** Field checks and conversions shared by several messages. Checks throw {@link IllegalArgumentException}. */
final class Fields {

    /** Maximum length of a name or id, in characters. */
    static final int MAX_NAME = 200;

    private static final int MAX_REASON = 600;

    private Fields() {}

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's FormatMethod annotation is not on the class path.
    static void require(boolean holds, String format, Object... arguments) {
        if (!holds) {
            throw new IllegalArgumentException(String.format(Locale.ROOT, format, arguments));
        }
    }

    static long atLeast(long lowest, String field, long value) {
        require(value >= lowest, "%s is %d, less than %d", field, value, lowest);
        return value;
    }

    static double finite(String field, double value) {
        require(Double.isFinite(value), "%s is %s", field, value);
        return value;
    }

    static String name(String field, String value) {
        require(
                !value.isBlank() && value.length() <= MAX_NAME && value.chars().noneMatch(Character::isISOControl),
                "%s is empty, not printable or longer than %d characters",
                field,
                MAX_NAME);
        return value;
    }

    static String cut(String text, int characters) {
        return text.substring(0, Math.min(text.length(), characters));
    }

    /** Sanitises untrusted text into one short line that is safe for logs and terminals. */
    static String line(String text) {
        return cut(text, MAX_REASON).replaceAll("\\p{Cc}", "?");
    }

    static VersionField encode(GeneratorVersion version) {
        return new VersionField(version.epoch(), version.step());
    }

    static RejectionField encode(Rejection why) {
        return new RejectionField(RejectionKind.valueOf(why.kind().name()), line(why.reason()));
    }

    static ShareField encode(SiteShare share) {
        return new ShareField(share.planned(), share.actual(), share.clipped(), share.dataset());
    }

    static SiteShare decode(ShareField share) {
        return new SiteShare(share.getPlanned(), share.getActual(), share.getClipped(), share.getDataset());
    }

    static GeneratorVersion decode(VersionField version) {
        return new GeneratorVersion(version.getEpoch(), version.getStep());
    }

    static Rejection decode(RejectionField why) {
        return new Rejection(Rejection.Kind.valueOf(why.getKind().name()), line(why.getReason()));
    }
}
