package org.asyndgan.runs.dataset;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Versions of the product and its main libraries, recorded by the build. */
public final class Versions {

    private Versions() {}

    /** Versions by name: {@code asyndgan}, {@code java}, {@code kafka}, {@code nd4j}, {@code registry}. */
    public static Map<String, String> all() {
        Properties built = new Properties();
        try (InputStream in = Versions.class.getResourceAsStream("version.properties")) {
            built.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> all = new TreeMap<>();
        all.put("java", Runtime.version().toString());
        built.stringPropertyNames().forEach(name -> all.put(name, built.getProperty(name)));
        return all;
    }
}
