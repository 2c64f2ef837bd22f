package org.asyndgan.runtime.setting;

import java.io.Serial;
import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** A setting is missing, invalid or conflicts with another. The message names the setting. */
public final class SettingsException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    private SettingsException(ErrorCode code, String message, Throwable cause) {
        super(code, message, cause);
    }

    /** Reports a missing setting; {@code purpose} describes the value, such as {@code a name for the run}. */
    public static SettingsException missing(String setting, String purpose) {
        return new SettingsException(
                ErrorCode.SETTING_INVALID, "Setting " + setting + " is missing; set it to " + purpose + ".", null);
    }

    static SettingsException unreadable(String setting, Object value, String expected) {
        String message = "Setting " + setting + " is \"" + value + "\", which is not " + expected + ".";
        return new SettingsException(ErrorCode.SETTING_INVALID, message, null);
    }

    /** Reports invalid or conflicting settings; the message names them and says how to fix them. */
    public static SettingsException refused(String message) {
        return new SettingsException(ErrorCode.SETTING_INVALID, message + ".", null);
    }

    /** Checks the range of a setting; both limits are allowed. */
    public static void requireWithin(String setting, int value, int min, int max) {
        if (value < min || value > max) {
            throw refused("Setting " + setting + " is " + value + ", but must be "
                    + (max == Integer.MAX_VALUE ? "at least " + min : "from " + min + " to " + max));
        }
    }

    /** Wraps a validation error from the core, which names settings without their prefix. */
    static SettingsException refused(String prefix, IllegalArgumentException cause) {
        return new SettingsException(
                ErrorCode.SETTING_INVALID, "Invalid value in " + prefix + ": " + cause.getMessage() + ".", cause);
    }

    static SettingsException unprotected(String message) {
        return new SettingsException(ErrorCode.PLAIN_TEXT_REFUSED, message, null);
    }

    static SettingsException unknown(String setting, String nearest) {
        return new SettingsException(
                ErrorCode.SETTING_UNKNOWN,
                "There is no setting " + setting + "; the nearest is " + nearest + ". Correct or remove it.",
                null);
    }

    static SettingsException empty(String setting) {
        return new SettingsException(
                ErrorCode.SETTING_INVALID,
                "Setting " + setting + " is empty. Give it a value, or remove it to use the default.",
                null);
    }

    static SettingsException unusableFile(Path file, String cause) {
        return new SettingsException(
                ErrorCode.CONFIG_FILE_INVALID,
                "The settings file " + file + " cannot be used: " + cause
                        + ". Correct it, or specify another with --config.",
                null);
    }
}
