package org.asyndgan.runs.plan;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of a local run that are not in its run file, saved as {@code local.json}.
 *
 * @param data absolute path of the folder that contains the site folders
 * @param labelMap rules for label values, such as {@code mercy:255=1}
 * @param properties worker properties by full name, such as {@code asyndgan.site.copy-check}
 */
public record LocalSettings(String data, List<String> labelMap, Scoring scoring, Map<String, String> properties) {

    public LocalSettings {
        data = Path.of(data).toAbsolutePath().normalize().toString();
        labelMap = List.copyOf(labelMap);
        properties = Map.copyOf(properties);
    }

    public boolean withholdsBody() {
        return Boolean.parseBoolean(properties.get("asyndgan.site.withhold-body"));
    }

    public boolean withholdsDenoisers() {
        return Boolean.parseBoolean(properties.get("asyndgan.site.withhold-denoiser"));
    }

    public boolean withholdsSliceOrder() {
        return Boolean.parseBoolean(properties.get("asyndgan.site.withhold-slice-order"));
    }

    /** Returns the settings that are fixed once a run has begun, keyed by name. Its data may move. */
    public Map<String, Object> values() {
        Map<String, Object> values = new TreeMap<>(properties);
        values.put("labelMap", labelMap);
        values.put("--no-baselines", scoring == Scoring.SYNTHETIC_ONLY);
        values.put("--compare-sites", scoring == Scoring.EACH_SITE_PRETRAINED);
        return values;
    }
}
