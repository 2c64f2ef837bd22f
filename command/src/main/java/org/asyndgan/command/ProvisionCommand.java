package org.asyndgan.command;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.asyndgan.command.progress.LogFile;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.federation.Federation;
import org.asyndgan.federation.FederationAddresses;
import org.asyndgan.federation.Kit;
import org.asyndgan.transport.RegistrySettings;
import org.asyndgan.transport.log.LinkSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code asyndgan provision}: keys, kits and access rights of a federation. */
@Command(
        name = "provision",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Sets up a federation once, for all its runs: an authority, a kit for each party, and their rights at the brokers.",
            "The first call makes files only, because brokers and registry proxy need them to start. Later calls remember sites"
                    + " and addresses, keep the keys, and update the servers."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./asyndgan provision --out federation --sites mercy,st-mary,charite \\",
            "      --brokers kafka.example.org:9093 --admin-brokers 10.0.0.5:9094 \\",
            "      --registry https://kafka.example.org:8443",
            "  ./asyndgan provision --out federation",
            "  ./asyndgan provision --out federation --renew",
            "  ./asyndgan provision --out federation --add-site lariboisiere",
            "  ./asyndgan provision --out federation --revoke mercy"
        })
public final class ProvisionCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "The operator's folder.")
    private Path out;

    @Option(names = "--federation", paramLabel = "NAME", description = "First part of all topics' names (asyndgan).")
    private String name;

    @Option(names = "--sites", split = ",", paramLabel = "SITE", description = "Names of the sites.")
    private List<String> sites = List.of();

    @Option(names = "--brokers", paramLabel = "HOST:PORT,...", description = "The brokers' listener SITES.")
    private String brokers;

    @Option(names = "--admin-brokers", paramLabel = "HOST:PORT,...", description = "The brokers' listener ADMIN.")
    private String adminBrokers;

    @Option(names = "--registry", paramLabel = "URL", description = "The registry proxy, https://HOST:PORT.")
    private String registry;

    @Option(names = "--admin-registry", paramLabel = "URL", description = "The registry for this call alone.")
    private String adminRegistry;

    @Option(names = "--hosts", split = ",", paramLabel = "HOST", description = "Further names of brokers and proxy.")
    private List<String> hosts;

    @Option(names = "--ca", paramLabel = "FILE", description = "Certificate of your own authority (PEM).")
    private Path certificate;

    @Option(names = "--ca-key", paramLabel = "FILE", description = "Its key (PEM, unencrypted).")
    private Path key;

    @Option(names = "--valid-days", paramLabel = "N", description = "Validity of new certificates (${DEFAULT-VALUE}).")
    private int validDays = 825;

    @Option(names = "--add-site", paramLabel = "SITE", description = "Admits a site, or replaces its kit.")
    private String addSite;

    @Option(names = "--revoke", paramLabel = "SITE", description = "Shuts a site out of all runs at once.")
    private String revoke;

    @Option(names = "--renew", description = "Gives every kit a new certificate; needs no server.")
    private boolean renew;

    @Option(names = "--offline", description = "Makes files only, as the first call does.")
    private boolean offline;

    @Override
    public Integer call() {
        LogFile.anywhere();
        Optional<FederationAddresses> before = Federation.addressesIn(out);
        requireConsistentOptions(before.isEmpty());
        FederationAddresses addresses = addresses(before);
        List<SiteId> named = sites.stream().map(SiteId::new).toList();
        if (certificate != null) {
            Federation.adoptAuthority(out, certificate, key);
        }
        Federation federation = new Federation(out, addresses, named, Duration.ofDays(validDays));
        Optional.ofNullable(addSite).map(SiteId::new).ifPresent(federation::add);
        Optional.ofNullable(revoke).map(SiteId::new).ifPresent(federation::revoke);
        if (renew) {
            federation.renew();
        }
        federation.changedKits().forEach(kit -> say("New or changed, its holder starts with a new copy: " + kit));
        if (addSite != null || revoke != null) {
            say("If the proxy runs with a copy of " + federation.kit("registry-proxy")
                    + ", copy the file revoked there.");
        }
        if (renew) {
            say("The new certificates last " + validDays
                    + " days. Old kits work until they expire, so replace them in any order.");
            return 0;
        }
        Optional.ofNullable(addSite).or(() -> sites.stream().findFirst()).ifPresent(this::sayHelmCommands);
        if (offline || before.isEmpty()) {
            say("Next: start brokers and registry proxy (docs/deploy.md), then run ./asyndgan provision --out " + out);
            return 0;
        }
        say("Connecting to " + addresses.adminBrokers() + ".");
        federation.provision(link(Kit.read(federation.kit("operator"))));
        say("Federation " + addresses.name() + " is ready for runs. Its sites are " + federation.sites() + ".");
        return 0;
    }

    private void sayHelmCommands(String site) {
        say("On Kubernetes (docs/kubernetes.md), a site such as " + site + " starts from its kit with:");
        say("  kubectl create secret generic " + site + "-kit --from-file=" + site);
        say("  helm install " + site + " infra/helm/asyndgan --set image=IMAGE,data.claim=CLAIM");
        say("A site joins a run only after someone there has approved it (docs/hospital.md).");
    }

    private void requireConsistentOptions(boolean isFirst) {
        require(
                !isFirst || (!sites.isEmpty() && brokers != null && adminBrokers != null && registry != null),
                "The folder " + out
                        + " holds no federation yet. Make one with --sites, --brokers, --admin-brokers and --registry.");
        require(
                addSite == null || revoke == null,
                "--add-site and --revoke are two changes; make one after the other.");
        require(
                !renew || (sites.isEmpty() && addSite == null && revoke == null),
                "--renew does not reach the brokers; admit or revoke sites in another call.");
        require(revoke == null || !offline, "--revoke needs the brokers; leave out --offline.");
        require((certificate == null) == (key == null), "--ca and --ca-key go together; give both or none.");
        require(validDays > 0, "--valid-days must be 1 or more.");
    }

    private FederationAddresses addresses(Optional<FederationAddresses> before) {
        FederationAddresses old = before.orElseGet(() ->
                new FederationAddresses(LinkSettings.DEFAULT_FEDERATION, brokers, adminBrokers, registry, List.of()));
        return new FederationAddresses(
                Objects.requireNonNullElse(name, old.name()),
                Objects.requireNonNullElse(brokers, old.brokers()),
                Objects.requireNonNullElse(adminBrokers, old.adminBrokers()),
                Objects.requireNonNullElse(registry, old.registry()),
                Objects.requireNonNullElse(hosts, old.hosts()));
    }

    private LinkSettings link(Kit operator) {
        RegistrySettings proxy = operator.registry();
        String url = Objects.requireNonNullElse(adminRegistry, proxy.url());
        return new LinkSettings(
                operator.federation(), operator.broker(), new RegistrySettings(url, proxy.timeout(), proxy.client()));
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }

    private void say(String sentence) {
        spec.commandLine().getOut().println(sentence);
    }
}
