package org.asyndgan.runtime.setting;

import java.util.List;

/** All {@linkplain SettingsGroup settings} of one worker. */
public record EffectiveSettings(List<Record> groups) {

    /** Returns them as {@code name=value}, with secrets redacted. */
    public String line() {
        return SettingsLine.of(groups.toArray(Record[]::new));
    }
}
