package org.asyndgan.federation;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.TextFile;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.base.format.StoredFormat;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.RegistrySettings;

/**
 * A party's folder of keys and addresses. Workers only read it, so it can be replaced at any time.
 *
 * <p>A hospital need not trust the operator who wrote its kit: the settings and their formats are fixed, and the Kafka
 * client properties are derived here. A kit therefore cannot name a class or a file, or disable encryption.
 */
public final class Kit {

    static final String GENERATOR = "generator";
    static final String SEGMENTER = "segmenter";
    static final String OPERATOR = "operator";
    static final String BROKER = "broker";
    static final String REGISTRY_PROXY = "registry-proxy";

    /** The parties other than sites. */
    static final List<String> CENTRE = List.of(BROKER, REGISTRY_PROXY, OPERATOR, GENERATOR, SEGMENTER);

    static final String SETTINGS = "asyndgan.properties";
    static final String IDENTITY = "identity.p12";
    static final String TRUST = "trust.p12";

    static final String NAME = "name";
    static final String SITES = "sites";
    static final String FEDERATION = "link.federation";
    static final String BROKERS = "link.brokers";
    static final String REGISTRY = "link.registry";
    static final String USER = "link.user";
    static final String PASSWORD = "link.password";
    static final String KEY_PASSWORD = "link.key-password";

    /** The allowed formats. None permits a quote, which would end the JAAS string, or '$', which Micronaut expands. */
    private static final Map<String, String> PATTERNS = Map.of(
            NAME, "[\\w-]+",
            SITES, "[\\w,-]*",
            FEDERATION, "[\\w-]+",
            USER, "[\\w.-]+",
            BROKERS, "[\\w.:,\\[\\]-]+:\\d+",
            REGISTRY, "https://[\\w.:/\\[\\]-]+(,https://[\\w.:/\\[\\]-]+)*",
            PASSWORD, "[\\w-]+",
            KEY_PASSWORD, "[\\w-]+");

    private final Path folder;
    private final Map<String, String> values;

    Kit(Path folder, Map<String, String> values) {
        this.folder = folder;
        this.values = new TreeMap<>(values);
    }

    /** Reads a kit; fails with ADG-665 if it is missing or sets anything other than the name, sites and link. */
    public static Kit read(Path folder) {
        Map<String, String> values;
        try {
            values = new TreeMap<>(TextFile.readProperties(folder.resolve(SETTINGS)));
        } catch (IOException e) {
            throw invalid(
                    folder,
                    "has no readable " + SETTINGS + " (" + FileErrors.reason(e)
                            + "). Set --kit to the folder that provision created for this party.",
                    e);
        }
        Migrations.unchanged("The kit " + folder, values, StoredFormat.FIELD);
        for (String name : values.keySet()) {
            if (!PATTERNS.containsKey(name)) {
                throw invalid(
                        folder,
                        "sets " + name.replaceAll("\\p{Cc}", "?") + ", but a kit may contain only keys and addresses."
                                + " Remove that line; if you need the setting, pass it to the worker directly.",
                        null);
            }
        }
        for (String name : PATTERNS.keySet()) {
            if (!isValid(name, values.getOrDefault(name, ""))) {
                throw invalid(folder, "has no valid " + name + ". Ask the operator for an unmodified kit.", null);
            }
        }
        return new Kit(folder, values);
    }

    /** Reads a kit as worker settings, such as {@code asyndgan.link.brokers}. Fails if {@link #read} does. */
    public static Map<String, Object> settings(Path folder) {
        Kit kit = read(folder);
        Map<String, Object> settings = new TreeMap<>();
        List.of(FEDERATION, BROKERS, REGISTRY).forEach(name -> settings.put("asyndgan." + name, kit.values.get(name)));
        kit.broker().client().forEach((name, value) -> settings.put("asyndgan.link.kafka." + name, value));
        kit.registry().client().forEach((name, value) -> settings.put("asyndgan.link.registry-client." + name, value));
        if (kit.name().equals(GENERATOR)) {
            if (!kit.values.getOrDefault(SITES, "").isBlank()) {
                settings.put("asyndgan.generator.sites", kit.values.get(SITES));
            }
        } else if (!CENTRE.contains(kit.name())) {
            settings.put("asyndgan.site.name", kit.name());
        }
        return settings;
    }

    public String federation() {
        return values.get(FEDERATION);
    }

    /** Returns a site's name, or a role such as {@code generator}. */
    public String name() {
        return values.get(NAME);
    }

    /** Returns the client settings. The operator authenticates with a certificate; others also need a password. */
    public BrokerSettings broker() {
        Map<String, String> client = tls("", folder.toAbsolutePath());
        if (name().equals(OPERATOR)) {
            client.put("security.protocol", "SSL");
        } else {
            client.put("security.protocol", "SASL_SSL");
            client.put("sasl.mechanism", "SCRAM-SHA-512");
            client.put(
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user()
                            + "\" password=\"" + password() + "\";");
        }
        return new BrokerSettings(values.get(BROKERS), BrokerSettings.DEFAULT_TIMEOUT, client);
    }

    public RegistrySettings registry() {
        return new RegistrySettings(
                values.get(REGISTRY),
                RegistrySettings.DEFAULT_TIMEOUT,
                tls("schema.registry.", folder.toAbsolutePath()));
    }

    /** Returns the party's Kafka user name, which is also its certificate's common name. */
    String user() {
        return values.get(USER);
    }

    static boolean isValid(String name, String value) {
        return value.matches(PATTERNS.get(name));
    }

    String password() {
        return values.get(PASSWORD);
    }

    String keyPassword() {
        return values.get(KEY_PASSWORD);
    }

    /** Returns Kafka's TLS settings for key stores in {@code directory}. */
    Map<String, String> tls(String prefix, Path directory) {
        Map<String, String> settings = new TreeMap<>();
        Map.of("ssl.keystore", IDENTITY, "ssl.truststore", TRUST).forEach((store, file) -> {
            settings.put(prefix + store + ".type", "PKCS12");
            settings.put(prefix + store + ".location", directory.resolve(file).toString());
            settings.put(prefix + store + ".password", keyPassword());
        });
        settings.put(prefix + "ssl.key.password", keyPassword());
        return settings;
    }

    /** Loads the key store {@link #IDENTITY} or {@link #TRUST}. */
    KeyStore store(String file) {
        try {
            return KeyStore.getInstance(
                    folder.resolve(file).toFile(), keyPassword().toCharArray());
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw invalid(folder, "has no readable " + file + ". Restore it from a backup.", e);
        }
    }

    boolean hasSettingsOf(Kit other) {
        return values.equals(other.values);
    }

    void write() {
        Map<String, String> stated = new TreeMap<>(values);
        stated.put(StoredFormat.FIELD, Integer.toString(StoredFormat.CURRENT));
        Secrets.write(
                folder.resolve(SETTINGS),
                "Kit of " + name() + ". Keep this folder secret. Workers never write to it.",
                stated);
    }

    private static CodedException invalid(Path folder, String why, Exception cause) {
        return new CodedException(ErrorCode.KIT_INVALID, "The kit " + folder + " " + why, cause);
    }
}
