package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.asyndgan.protocol.ExchangedBytes;
import org.asyndgan.segmentation.evaluation.TextTable;

/** The traffic of each method and site, averaged over seeds and folds. */
final class TrafficTable {

    private final Map<List<String>, List<Training>> bySiteAndMethod = new LinkedHashMap<>();

    /** Adds one training; {@code datasetBytes} is what a site must download afterwards to use the result. */
    void add(String method, Map<String, ExchangedBytes> sites, long datasetBytes) {
        sites.forEach((site, bytes) -> bySiteAndMethod
                .computeIfAbsent(List.of(site, method), key -> new ArrayList<>())
                .add(new Training(bytes, datasetBytes)));
    }

    TextTable means() {
        List<List<String>> rows = new ArrayList<>();
        bySiteAndMethod.forEach((key, all) -> rows.add(List.of(
                key.get(0),
                key.get(1),
                mean(all, one -> one.bytes.updates()),
                mean(all, one -> one.bytes.sent()),
                mean(all, one -> one.bytes.received()),
                mean(all, Training::datasetBytes))));
        rows.sort(Comparator.comparing(row -> row.get(0)));
        return new TextTable(
                List.of("site", "method", "updates", "bytes sent", "bytes received", "data set download"), rows);
    }

    private static String mean(List<Training> all, ToLongFunction<Training> value) {
        return Long.toString(all.stream().mapToLong(value).sum() / all.size());
    }

    private record Training(ExchangedBytes bytes, long datasetBytes) {}
}
