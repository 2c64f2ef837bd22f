package org.asyndgan.discriminator.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.base.Sha256;
import org.asyndgan.base.format.Json;
import org.asyndgan.base.format.Migrations;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.async.ByteArrayFeeder;

/** Converts between an {@link AuditEntry} and its line. */
final class AuditJson {

    /** The events that forbid nothing. If the write of one is interrupted, nothing has relied on it. */
    private static final Set<AuditEvent> DISPENSABLE = EnumSet.of(
            AuditEvent.STARTED,
            AuditEvent.SEEN,
            AuditEvent.APPROVED,
            AuditEvent.AUTO_APPROVED,
            AuditEvent.WITHDRAWN,
            AuditEvent.RESUMED,
            AuditEvent.ACKNOWLEDGED,
            AuditEvent.STATE,
            AuditEvent.DENOISER,
            AuditEvent.SHARING,
            AuditEvent.SENT,
            AuditEvent.PUBLISHED,
            AuditEvent.REPLIED,
            AuditEvent.MODEL_STORED,
            AuditEvent.PURGED);

    private AuditJson() {}

    static String line(AuditEntry entry) {
        return Json.MAPPER.writeValueAsString(entry);
    }

    /** Any other line than an entry becomes one of type {@link AuditEvent#INTERRUPTED} or {@link AuditEvent#UNREADABLE}. */
    static AuditEntry parse(byte[] line) {
        try {
            AuditEntry entry = Json.MAPPER.readValue(line, AuditEntry.class);
            return entry != null && hasIntactRunFile(entry) ? withValues(entry) : standIn(AuditEvent.UNREADABLE, line);
        } catch (IllegalArgumentException _) {
            return standIn(AuditEvent.UNREADABLE, line);
        } catch (JacksonException _) {
            return standIn(isStartOfDispensableEntry(line) ? AuditEvent.INTERRUPTED : AuditEvent.UNREADABLE, line);
        }
    }

    /** Throws {@link IllegalArgumentException} if the entry's stage or pause is damaged. */
    private static AuditEntry withValues(AuditEntry stored) {
        AuditEntry entry = stored.details().isEmpty() && stored.by().equals(AuditEntry.WORKER)
                ? stored.withDetails(Migrations.auditDetails(stored.type().name(), stored.text()))
                : stored;
        var _ = entry.pause();
        if (entry.type() == AuditEvent.STATE) {
            var _ = StageCodec.decode(entry.details());
        }
        return entry;
    }

    private static boolean hasIntactRunFile(AuditEntry entry) {
        return entry.runFile().isEmpty()
                || Sha256.hex(entry.runFile().getBytes(UTF_8)).equals(entry.sha256());
    }

    /** Whether the line is valid JSON as far as it goes, and ends inside a single entry of a dispensable type. */
    private static boolean isStartOfDispensableEntry(byte[] line) {
        List<String> types = new ArrayList<>();
        try (JsonParser parser = Json.MAPPER.createNonBlockingByteArrayParser()) {
            ((ByteArrayFeeder) parser.nonBlockingInputFeeder()).feedInput(line, 0, line.length);
            while (parser.nextToken() != JsonToken.NOT_AVAILABLE) {
                if (parser.streamReadContext().inRoot()) {
                    return false;
                }
                if (parser.hasToken(JsonToken.VALUE_STRING) && "type".equals(parser.currentName())) {
                    types.add(parser.getString());
                }
            }
        } catch (JacksonException _) {
            return false;
        }
        return DISPENSABLE.stream().anyMatch(type -> types.equals(List.of(type.name())));
    }

    private static AuditEntry standIn(AuditEvent type, byte[] line) {
        return new AuditEntry("", type, "", "", "", new String(line, UTF_8), Map.of(), "");
    }
}
