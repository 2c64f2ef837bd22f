package org.asyndgan.runtime.setting;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.TextFile;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads the {@code --config} file. A group may be repeated, but a setting may not.
 *
 * <p>Errors never quote the file, which may contain passwords.
 */
public final class SettingsFile {

    private final Path file;
    private final Map<String, Object> settings = new TreeMap<>();

    private SettingsFile(Path file) {
        this.file = file;
    }

    /**
     * Returns the settings of a YAML or properties file by full name; each value is a string or a list of strings.
     *
     * @throws SettingsException ADG-462 if the file cannot be read, has another format, is empty or repeats a setting
     */
    public static Map<String, Object> read(Path file) {
        return new SettingsFile(file).read();
    }

    private Map<String, Object> read() {
        try {
            if (file.toString().matches("(?i).*\\.ya?ml")) {
                new Yaml().composeAll(new StringReader(TextFile.read(file))).forEach(root -> add("", root));
            } else if (file.toString().endsWith(".properties")) {
                settings.putAll(TextFile.readProperties(file));
            } else {
                throw unusable("its name must end in .yml, .yaml or .properties");
            }
        } catch (IOException e) {
            throw unusable(FileErrors.reason(e));
        } catch (MarkedYAMLException e) {
            throw unusable("line " + (e.getProblemMark().getLine() + 1) + " is not valid YAML");
        } catch (YAMLException e) {
            throw unusable("it is not valid YAML");
        }
        if (settings.isEmpty()) {
            throw unusable("it contains no settings");
        }
        return settings;
    }

    private void add(String name, Node node) {
        if (node instanceof MappingNode group) {
            for (NodeTuple entry : group.getValue()) {
                add((name.isEmpty() ? "" : name + ".") + text(entry.getKeyNode()), entry.getValueNode());
            }
        } else if (name.isEmpty()) {
            throw unusable("line " + (node.getStartMark().getLine() + 1) + " is not of the form \"name: value\"");
        } else if (node instanceof SequenceNode list) {
            List<String> values = new ArrayList<>();
            list.getValue().forEach(element -> values.add(text(element)));
            set(name, values);
        } else {
            set(name, text(node));
        }
    }

    private String text(Node node) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getTag().equals(Tag.NULL) ? "" : scalar.getValue();
        }
        throw unusable("line " + (node.getStartMark().getLine() + 1) + " must have a single value");
    }

    private void set(String name, Object value) {
        if (settings.put(name, value) != null) {
            throw unusable("it sets " + name + " twice");
        }
    }

    private SettingsException unusable(String why) {
        return SettingsException.unusableFile(file, why);
    }
}
