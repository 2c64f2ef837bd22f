package org.asyndgan.discriminator.worker;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.protocol.RunSettings;

/** Distinguishes runs that are gone from those that a fault of the registry or the brokers hides for a while. */
final class AbsentRuns {

    static final Duration MAX_ABSENCE = Duration.ofDays(1);

    private Map<String, Instant> absentSince = Map.of();

    /** Returns the reviewed runs that another run file has replaced, or that have been absent for too long. */
    List<AuditEntry> gone(List<AuditEntry> reviewed, List<RunSettings> listed, Instant now) {
        Map<String, String> hashes =
                listed.stream().collect(Collectors.toMap(RunSettings::name, SiteDecisions::sha256));
        Map<String, Instant> absent = new HashMap<>();
        List<AuditEntry> gone = new ArrayList<>();
        for (AuditEntry seen : reviewed) {
            if (seen.sha256().equals(hashes.get(seen.run()))) {
                continue;
            }
            Instant since = absentSince.getOrDefault(seen.sha256(), now);
            if (hashes.containsKey(seen.run()) || now.isAfter(since.plus(MAX_ABSENCE))) {
                gone.add(seen);
            } else {
                absent.put(seen.sha256(), since);
            }
        }
        absentSince = absent;
        return gone;
    }
}
