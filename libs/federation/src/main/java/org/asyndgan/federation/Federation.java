package org.asyndgan.federation;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.TopicProvisioner;
import org.asyndgan.protocol.SiteId;

/**
 * Manages the operator's folder; {@link #provision} applies its state to the servers. All methods are safe to repeat.
 *
 * <pre>
 * federation.json    sites and addresses
 * authority/         certificate and key of the CA
 * compose.yml        runs the servers, if there is one broker; their data is in servers/
 * broker/  registry-proxy/  operator/
 * kits/generator  kits/segmenter  kits/SITE
 * </pre>
 *
 * <p>Methods throw ADG-112 if the folder cannot be written, and ADG-664 if it conflicts with the request.
 */
public final class Federation {

    /** A registry that has just started can be too slow to answer its first requests in time. */
    private static final int REGISTRY_ATTEMPTS = 6;

    private static final List<String> SERVERS = List.of(Kit.BROKER, Kit.REGISTRY_PROXY);
    private static final List<String> WORKERS = List.of(Kit.GENERATOR, Kit.SEGMENTER);

    private final Path folder;
    private final Duration validity;
    private final Authority authority;
    private final FederationFile file;
    private final Set<Path> changed = new LinkedHashSet<>();

    /**
     * Creates any missing files and updates the addresses in the kits. Passwords and workers' keys are kept.
     *
     * @param sites the sites to add to the existing ones; they must not be revoked
     * @param validity the validity period of new certificates
     */
    public Federation(Path folder, FederationAddresses addresses, List<SiteId> sites, Duration validity) {
        FederationFile before = FederationFile.in(folder)
                .orElseGet(() -> new FederationFile(addresses, new TreeSet<>(), new TreeSet<>(), new TreeSet<>()));
        require(
                before.addresses().name().equals(addresses.name()),
                "The folder " + folder + " belongs to federation "
                        + before.addresses().name() + ". Choose another folder with --out.");
        this.folder = folder;
        this.validity = validity;
        this.file = new FederationFile(addresses, before.sites(), before.revoked(), before.formerUsers());
        for (SiteId site : sites) {
            require(
                    !file.revoked().contains(site.slug()),
                    "Site " + site + " was revoked. Remove it from --sites, or use --add-site " + site
                            + " to admit it again with a new kit.");
            admit(site);
        }
        this.authority = Authority.in(folder, () -> Authority.create("AsynDGAN " + addresses.name(), Instant.now()));
        if (!before.addresses().allHosts().containsAll(addresses.allHosts())) {
            SERVERS.forEach(server -> writeKit(server, Optional.empty()));
        }
        write();
    }

    /** Returns the addresses of the folder's federation, or empty if it has none. */
    public static Optional<FederationAddresses> addressesIn(Path folder) {
        return FederationFile.in(folder).map(FederationFile::addresses);
    }

    /** Returns the names of the sites that are not revoked, sorted. */
    public List<String> sites() {
        return file.sites().stream()
                .filter(site -> !file.revoked().contains(site))
                .toList();
    }

    /** Returns the kit folder of a site or of another party, such as the generator. */
    public Path kit(String party) {
        return (SERVERS.contains(party) || party.equals(Kit.OPERATOR) ? folder : folder.resolve("kits")).resolve(party);
    }

    /** Returns the Compose file that runs the servers, or empty if the federation has several brokers or proxies. */
    public Optional<Path> composeFile() {
        return file.addresses().isOneMachine() ? Optional.of(folder.resolve(ComposeFile.NAME)) : Optional.empty();
    }

    /** Returns the kits that this instance created or changed; their owners need new copies. */
    public List<Path> changedKits() {
        return List.copyOf(changed);
    }

    /** Admits a site with a new kit. An older kit of that site stops working. */
    public void add(SiteId site) {
        retireUser(site);
        admit(site);
        file.revoked().remove(site.slug());
        write();
    }

    /** Gives every party a new key and certificate. Passwords are kept, so old kits work until they expire. */
    public void renew() {
        for (String party : parties()) {
            writeKeys(Kit.read(kit(party)));
            changed.add(kit(party));
        }
    }

    /** Revokes a site's access to all runs. Its records remain in the topics. */
    public void revoke(SiteId site) {
        require(file.sites().contains(site.slug()), "There is no site " + site + ". Choose one of " + sites() + ".");
        retireUser(site);
        file.revoked().add(site.slug());
        write();
    }

    /**
     * Sets passwords and ACLs, registers the schemas, and publishes which sites are revoked.
     *
     * @param operator connection settings with the operator's permissions
     * @throws org.asyndgan.kafka.TransportException if a server is unreachable or rejects a request
     */
    public void provision(LinkSettings operator) {
        String name = file.addresses().name();
        // ACLs come first, so that a revocation takes effect even if the registry is down.
        try (BrokerUsers users = new BrokerUsers(operator.broker())) {
            file.formerUsers().forEach(users::remove);
            Stream.concat(WORKERS.stream(), sites().stream())
                    .map(party -> Kit.read(kit(party)))
                    .forEach(kit -> users.set(kit.user(), kit.password(), AccessRules.of(kit)));
        }
        try (TopicProvisioner topics = new TopicProvisioner(operator.broker());
                SchemaRegistry registry = new SchemaRegistry(operator.registry(), REGISTRY_ATTEMPTS)) {
            topics.provision(List.of(Topics.runs(name), Topics.revoked(name)));
            registry.register();
        }
        file.sites()
                .forEach(site -> RunAdmin.setRevoked(
                        operator, new SiteId(site), file.revoked().contains(site)));
    }

    private void admit(SiteId site) {
        require(
                !Kit.CENTRE.contains(site.slug()),
                "A site cannot be named " + site + ", because " + Kit.CENTRE
                        + " are reserved for the centre. Choose another name.");
        file.sites().add(site.slug());
    }

    private void retireUser(SiteId site) {
        if (sites().contains(site.slug())) {
            file.formerUsers().add(file.userOf(site.slug()));
        }
    }

    private List<String> parties() {
        return Stream.concat(Kit.CENTRE.stream(), sites().stream()).toList();
    }

    private void write() {
        file.write(folder);
        Secrets.write(
                kit(Kit.REGISTRY_PROXY).resolve(RegistryProxy.REVOKED),
                String.join("\n", file.formerUsers()).getBytes(StandardCharsets.UTF_8));
        for (String party : parties()) {
            boolean exists = Files.exists(kit(party).resolve(Kit.SETTINGS));
            Optional<Kit> old = exists ? Optional.of(Kit.read(kit(party))) : Optional.empty();
            writeKit(party, old.filter(kit -> kit.user().equals(file.userOf(party))));
        }
        if (file.addresses().isOneMachine()) {
            BrokerFile.writeSingle(kit(Kit.BROKER), Kit.read(kit(Kit.BROKER)), file.addresses());
            ComposeFile.write(folder, file.addresses(), authority);
        }
    }

    /** Writes a kit. Reuses the passwords and key of {@code old} if present, and generates new ones otherwise. */
    private void writeKit(String party, Optional<Kit> old) {
        FederationAddresses addresses = file.addresses();
        Map<String, String> values = new TreeMap<>();
        values.put(Kit.NAME, party);
        values.put(Kit.USER, file.userOf(party));
        values.put(Kit.FEDERATION, addresses.name());
        values.put(Kit.BROKERS, party.equals(Kit.OPERATOR) ? addresses.adminBrokers() : addresses.brokers());
        values.put(Kit.REGISTRY, addresses.registry());
        values.put(Kit.PASSWORD, old.map(Kit::password).orElseGet(Secrets::password));
        values.put(Kit.KEY_PASSWORD, old.map(Kit::keyPassword).orElseGet(Secrets::password));
        if (party.equals(Kit.GENERATOR)) {
            values.put(Kit.SITES, String.join(",", file.sites()));
        }
        Kit kit = new Kit(kit(party), values);
        if (old.isEmpty() || !Files.exists(kit(party).resolve(Kit.IDENTITY))) {
            writeKeys(kit);
        } else if (kit.hasSettingsOf(old.get())) {
            return;
        }
        kit.write();
        changed.add(kit(party));
    }

    private void writeKeys(Kit kit) {
        Path kitFolder = kit(kit.name());
        List<String> hosts = SERVERS.contains(kit.name()) ? file.addresses().allHosts() : List.of();
        Secrets.write(
                kitFolder.resolve(Kit.IDENTITY),
                authority.issue(kit.user(), hosts, validity, Instant.now(), kit.keyPassword()));
        Secrets.write(kitFolder.resolve(Kit.TRUST), authority.trust(kit.keyPassword()));
        if (kit.name().equals(Kit.BROKER)) {
            BrokerFile.write(kitFolder, kit);
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new CodedException(ErrorCode.FEDERATION_MISMATCH, message);
        }
    }
}
