/**
 * A party's local settings, which are never part of the run file.
 *
 * <p>Each is a component of a {@link org.asyndgan.runtime.setting.SettingsGroup} record, with its type, default and help text. {@link
 * org.asyndgan.runtime.setting.Settings} checks and binds the records, and the command line derives its flags from them.
 */
package org.asyndgan.runtime.setting;
