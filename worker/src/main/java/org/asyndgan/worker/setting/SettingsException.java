package org.asyndgan.worker.setting;

import java.io.Serial;
import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** A setting is missing, unreadable or contradicts another; the message names it. */
public final class SettingsException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    private SettingsException(ErrorCode code, String message, Throwable cause) {
        super(code, message, cause);
    }

    /** @param purpose what to set it to, such as {@code a name for the run} */
    public static SettingsException missing(String setting, String purpose) {
        return new SettingsException(
                ErrorCode.SETTING_MISSING, "Setting " + setting + " is missing; set it to " + purpose + ".", null);
    }

    static SettingsException unreadable(String setting, Object value, String expected) {
        String message = "Setting " + setting + " is \"" + value + "\", which is not " + expected + ".";
        return new SettingsException(ErrorCode.SETTING_UNREADABLE, message, null);
    }

    /** @param sentences what contradicts what and how to resolve it, naming the settings in full */
    public static SettingsException refused(String sentences) {
        return new SettingsException(ErrorCode.SETTING_INVALID, sentences + ".", null);
    }

    /** What the core says of the values under one prefix, where settings go by their last names. */
    static SettingsException refused(String prefix, IllegalArgumentException why) {
        return new SettingsException(ErrorCode.SETTING_INVALID, "Under " + prefix + ": " + why.getMessage() + ".", why);
    }

    /** @param sentences what would travel unencrypted and what to do */
    static SettingsException unprotected(String sentences) {
        return new SettingsException(ErrorCode.PLAIN_TEXT_REFUSED, sentences, null);
    }

    static SettingsException unknown(String setting, String nearest) {
        return new SettingsException(
                ErrorCode.SETTING_UNKNOWN,
                "There is no setting " + setting + "; the nearest is " + nearest + ". Correct or remove it.",
                null);
    }

    static SettingsException empty(String setting) {
        return new SettingsException(
                ErrorCode.SETTING_EMPTY,
                "Setting " + setting + " is empty. Give it a value, or remove it to use the default.",
                null);
    }

    static SettingsException unusableFile(Path file, String why) {
        return new SettingsException(
                ErrorCode.CONFIG_FILE_INVALID,
                "The settings file " + file + " cannot be used: " + why
                        + ". Correct it, or name another with --config.",
                null);
    }
}
