/**
 * A party's own settings, which never stand in the run file.
 *
 * <p>Each is a component of a {@code @ConfigurationProperties} record, with its type, default and help text. {@link
 * org.asyndgan.worker.setting.Settings} binds the records, and the command line makes its flags from them.
 */
package org.asyndgan.worker.setting;
