package org.asyndgan.imaging.prepared;

import java.util.function.BiConsumer;
import java.util.function.Function;
import org.asyndgan.imaging.patients.CaseFiles;

/**
 * What a caller needs to know about each case at native resolution. A {@link CaseCache} keeps it as JSON, field by field, so
 * that a cached case is not decoded again. Either function may end the preparation with an exception.
 *
 * @param measure called only for a case that must be prepared, before it is resampled, and on any thread
 * @param consumer called for every case, in order
 */
public record CaseSurvey<F>(Class<F> type, Function<LoadedCase, F> measure, BiConsumer<CaseFiles, F> consumer) {

    /** Measures nothing. */
    public static final CaseSurvey<String> NONE = new CaseSurvey<>(String.class, _ -> "", (_, _) -> {});
}
