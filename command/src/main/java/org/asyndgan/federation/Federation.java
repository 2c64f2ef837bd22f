package org.asyndgan.federation;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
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
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.transport.codec.SchemaRegistry;
import org.asyndgan.transport.codec.Topics;
import org.asyndgan.transport.link.RunAdmin;
import org.asyndgan.transport.log.LinkSettings;
import org.asyndgan.transport.log.TopicProvisioner;

/**
 * The operator's folder. Methods change its files; {@link #provision} then makes the servers agree with it. All may be repeated.
 *
 * <pre>
 * federation.json    sites and addresses
 * authority/         certificate and key that sign all others
 * broker/  registry-proxy/  operator/
 * kits/generator  kits/segmenter  kits/live  kits/SITE
 * </pre>
 *
 * <p>A {@link CodedException} says that the folder cannot be written (ADG-661) or contradicts the request (ADG-664).
 */
public final class Federation {

    private static final List<String> SERVERS = List.of(Kit.BROKER, Kit.REGISTRY_PROXY);
    private static final List<String> WORKERS = List.of(Kit.GENERATOR, Kit.SEGMENTER, Kit.LIVE);

    private final Path folder;
    private final Duration life;
    private final Authority authority;
    private final FederationFile file;
    private final Set<Path> changed = new LinkedHashSet<>();

    /**
     * Makes the files that the folder lacks and updates the addresses in its kits. Passwords and workers' keys stay.
     *
     * @param sites to admit beside those that the folder has; none of them revoked
     * @param life of new certificates
     */
    public Federation(Path folder, FederationAddresses addresses, List<SiteId> sites, Duration life) {
        FederationFile before = FederationFile.in(folder)
                .orElseGet(() -> new FederationFile(addresses, new TreeSet<>(), new TreeSet<>(), new TreeSet<>()));
        require(
                before.addresses().name().equals(addresses.name()),
                "The folder " + folder + " belongs to federation "
                        + before.addresses().name() + ". Name another folder with --out.");
        this.folder = folder;
        this.life = life;
        this.file = new FederationFile(addresses, before.sites(), before.revoked(), before.formerUsers());
        for (SiteId site : sites) {
            require(
                    !file.revoked().contains(site.slug()),
                    "Site " + site + " was revoked. Leave it out of --sites; --add-site " + site
                            + " admits it again, with a new kit.");
            admit(site);
        }
        this.authority = Authority.in(folder, () -> Authority.make("AsynDGAN " + addresses.name(), Instant.now()));
        if (!before.addresses().allHosts().containsAll(addresses.allHosts())) {
            SERVERS.forEach(server -> writeKit(server, Optional.empty()));
        }
        write();
    }

    /** Empty if the folder holds no federation. */
    public static Optional<FederationAddresses> addressesIn(Path folder) {
        return FederationFile.in(folder).map(FederationFile::addresses);
    }

    /**
     * Gives a folder that has no authority yet the one in these PEM files.
     *
     * @throws CodedException ADG-662 if they cannot be used
     */
    public static void adoptAuthority(Path folder, Path certificate, Path key) {
        Authority given = Authority.read(certificate, key);
        require(
                Arrays.equals(Authority.in(folder, () -> given).certificatePem(), given.certificatePem()),
                "The folder " + folder + " has another authority. Leave out --ca, or name another folder with --out.");
    }

    /** Names of the sites that are not revoked, sorted. */
    public List<String> sites() {
        return file.sites().stream()
                .filter(site -> !file.revoked().contains(site))
                .toList();
    }

    /** The folder of a site, or of a party named in the table above. */
    public Path kit(String party) {
        return (SERVERS.contains(party) || party.equals(Kit.OPERATOR) ? folder : folder.resolve("kits")).resolve(party);
    }

    /** The kits that this object has made or changed; their holders need new copies. */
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

    /** Gives every party a new key and certificate. Passwords stay, so old kits work until they expire. */
    public void renew() {
        for (String party : parties()) {
            writeKeys(Kit.read(kit(party)));
            changed.add(kit(party));
        }
    }

    /** Shuts a site out of all runs. What it has sent stays in the topics. */
    public void revoke(SiteId site) {
        require(file.sites().contains(site.slug()), "There is no site " + site + ". Name one of " + sites() + ".");
        retireUser(site);
        file.revoked().add(site.slug());
        write();
    }

    /**
     * Sets passwords and rights, registers the schemas, and tells the generators which sites are revoked.
     *
     * @param operator a connection that may do all this
     * @throws org.asyndgan.transport.TransportException if brokers or registry are away or refuse
     */
    public void provision(LinkSettings operator) {
        String name = file.addresses().name();
        // Rights come first, so that a site is shut out even while the registry is away.
        try (BrokerUsers users = new BrokerUsers(operator.broker())) {
            file.formerUsers().forEach(users::remove);
            Stream.concat(WORKERS.stream(), sites().stream())
                    .map(party -> Kit.read(kit(party)))
                    .forEach(kit -> users.set(kit.user(), kit.password(), AccessRules.of(kit)));
        }
        try (TopicProvisioner topics = new TopicProvisioner(operator.broker());
                SchemaRegistry registry = new SchemaRegistry(operator.registry())) {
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
                "No site can be called " + site + ", because " + Kit.CENTRE
                        + " are the centre's kits. Choose another name.");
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
    }

    /** @param old the kit whose passwords and key stay; empty for new ones */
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
        Path place = kit(kit.name());
        List<String> hosts = SERVERS.contains(kit.name()) ? file.addresses().allHosts() : List.of();
        Secrets.write(
                place.resolve(Kit.IDENTITY),
                authority.issue(kit.user(), hosts, life, Instant.now(), kit.keyPassword()));
        Secrets.write(place.resolve(Kit.TRUST), authority.trust(kit.keyPassword()));
        if (kit.name().equals(Kit.BROKER)) {
            BrokerFile.write(place, kit);
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new CodedException(ErrorCode.FEDERATION_MISMATCH, otherwise, null);
        }
    }
}
