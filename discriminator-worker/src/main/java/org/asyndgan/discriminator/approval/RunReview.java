package org.asyndgan.discriminator.approval;

import java.util.List;

/**
 * The information for deciding on a run, shown by both the site's page and {@code asyndgan runs}.
 *
 * @param sha256 the hash that an approval must quote. It covers the run file, the summary, and the site's settings and data, and
 *     changes with each decline
 * @param decision the latest decision, with its author and time; empty if there is none
 * @param isApprovable whether the run is open, within the policy, fits the site and is not approved under the current
 *     terms
 * @param isDeclinable whether the run is open, and no person has declined it
 * @param summary what would leave the site, or why the site cannot join
 * @param warnings the other runs for which this one may have to wait
 * @param comparedWith name of the last approved run; empty if there is none
 * @param differences changes from that run and the site's settings at that time, such as {@code steps: 10000 -> 20000}
 */
public record RunReview(
        String run,
        String sha256,
        String decision,
        boolean isApprovable,
        boolean isDeclinable,
        String summary,
        List<String> warnings,
        String comparedWith,
        List<String> differences,
        String runFile,
        String runFileSha256) {}
