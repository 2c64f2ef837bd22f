package org.asyndgan.federation;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.transport.BrokerSettings;
import org.asyndgan.transport.RegistrySettings;

/**
 * A party's folder of keys and addresses. Workers only read it, so it can be replaced at any time.
 *
 * <p>The operator writes a kit and a hospital runs it. Therefore its file has a fixed list of settings, each with a fixed form, and
 * the properties of Kafka's clients are derived here: a kit cannot name a class or a file, or turn off encryption.
 */
public final class Kit {

    static final String GENERATOR = "generator";
    static final String SEGMENTER = "segmenter";
    static final String LIVE = "live";
    static final String OPERATOR = "operator";
    static final String BROKER = "broker";
    static final String REGISTRY_PROXY = "registry-proxy";

    /** The parties that are no sites. */
    static final List<String> CENTRE = List.of(BROKER, REGISTRY_PROXY, OPERATOR, GENERATOR, SEGMENTER, LIVE);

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

    /** No form admits a quote, which would end the JAAS string, or a '$', which Micronaut would expand. */
    private static final Map<String, String> FORMS = Map.of(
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

    /** @throws CodedException ADG-665 if the folder holds no kit, or the kit sets anything but name, sites and link */
    public static Kit read(Path folder) {
        Properties file = new Properties();
        try (Reader reader = Files.newBufferedReader(folder.resolve(SETTINGS))) {
            file.load(reader);
        } catch (IOException | IllegalArgumentException e) {
            throw unusable(
                    folder,
                    "has no readable " + SETTINGS + ". Name with --kit the folder that provision made for this party.",
                    e);
        }
        Map<String, String> values = new TreeMap<>();
        for (String name : file.stringPropertyNames()) {
            if (!FORMS.containsKey(name)) {
                throw unusable(
                        folder,
                        "sets " + name.replaceAll("\\p{Cc}", "?") + ", but a kit holds keys and addresses only."
                                + " Remove that line; if you want the setting, give it to the worker yourself.",
                        null);
            }
            values.put(name, file.getProperty(name));
        }
        for (String name : FORMS.keySet()) {
            if (!isValid(name, values.getOrDefault(name, ""))) {
                throw unusable(
                        folder, "has no valid " + name + ". Ask the operator for the kit as provision made it.", null);
            }
        }
        return new Kit(folder, values);
    }

    /** The kit in a folder as settings of a worker, such as {@code asyndgan.link.brokers}; fails as {@link #read} does. */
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

    /** A site's name, or a role such as {@code generator}. */
    public String name() {
        return values.get(NAME);
    }

    /** The operator logs in with a certificate, all others with certificate and password. */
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

    /** A party's user at the brokers, and the common name of its certificate. */
    String user() {
        return values.get(USER);
    }

    static boolean isValid(String name, String value) {
        return value.matches(FORMS.get(name));
    }

    String password() {
        return values.get(PASSWORD);
    }

    String keyPassword() {
        return values.get(KEY_PASSWORD);
    }

    /** Kafka's TLS settings, with the stores in {@code place}. */
    Map<String, String> tls(String prefix, Path place) {
        Map<String, String> settings = new TreeMap<>();
        Map.of("ssl.keystore", IDENTITY, "ssl.truststore", TRUST).forEach((store, file) -> {
            settings.put(prefix + store + ".type", "PKCS12");
            settings.put(prefix + store + ".location", place.resolve(file).toString());
            settings.put(prefix + store + ".password", keyPassword());
        });
        settings.put(prefix + "ssl.key.password", keyPassword());
        return settings;
    }

    /** @param file {@link #IDENTITY} or {@link #TRUST} */
    KeyStore store(String file) {
        try {
            return KeyStore.getInstance(
                    folder.resolve(file).toFile(), keyPassword().toCharArray());
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw unusable(folder, "has no readable " + file + ". Restore it from a backup.", e);
        }
    }

    boolean hasSettingsOf(Kit other) {
        return values.equals(other.values);
    }

    void write() {
        Secrets.write(
                folder.resolve(SETTINGS),
                "Kit of " + name() + ". Keep this folder secret. Workers write nothing into it.",
                values);
    }

    private static CodedException unusable(Path folder, String why, Exception cause) {
        return new CodedException(ErrorCode.KIT_INVALID, "The kit " + folder + " " + why, cause);
    }
}
