package org.asyndgan.cli.centre;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.federation.Federation;
import org.asyndgan.federation.FederationAddresses;
import org.asyndgan.federation.Kit;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.protocol.SiteId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code asyndgan provision}: creates a federation's keys, kits and ACLs. */
@Command(
        name = "provision",
        description = {
            "Sets up a federation for all of its runs: a CA, one kit per party, and their ACLs on the brokers.",
            "The first call only creates files, among them a Compose file that starts the servers. Later calls"
                    + " reuse the sites, addresses and keys, and update the servers."
        },
        footer = {
            "  ./asyndgan provision --out federation --sites mercy,st-mary \\",
            "      --brokers kafka.example.org:9093 --admin-brokers 127.0.0.1:9094 \\",
            "      --registry https://kafka.example.org:8443",
            "  ./asyndgan provision --out federation",
            "  ./asyndgan provision --out federation --renew",
            "  ./asyndgan provision --out federation --add-site lariboisiere",
            "  ./asyndgan provision --out federation --revoke mercy"
        })
@MainOptions({"--out", "--sites", "--brokers", "--admin-brokers", "--registry", "--add-site", "--revoke", "--renew"})
public final class ProvisionCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "The operator's folder.")
    private Path out;

    @Option(names = "--federation", paramLabel = "NAME", description = "Prefix of all topic names (asyndgan).")
    private String name;

    @Option(names = "--sites", split = ",", paramLabel = "SITE", description = "Names of the sites.")
    private List<String> sites = List.of();

    @Option(names = "--brokers", paramLabel = "HOST:PORT,...", description = "The brokers' SITES listener.")
    private String brokers;

    @Option(names = "--admin-brokers", paramLabel = "HOST:PORT,...", description = "The brokers' ADMIN listener.")
    private String adminBrokers;

    @Option(names = "--registry", paramLabel = "URL", description = "The registry proxy, https://HOST:PORT.")
    private String registry;

    @Option(names = "--hosts", split = ",", paramLabel = "HOST", description = "Extra broker or proxy host names.")
    private List<String> hosts;

    @Option(names = "--valid-days", paramLabel = "N", description = "Certificate validity in days (${DEFAULT-VALUE}).")
    private int validDays = 825;

    @Option(names = "--add-site", paramLabel = "SITE", description = "Admits a site, or replaces its kit.")
    private String addSite;

    @Option(names = "--revoke", paramLabel = "SITE", description = "Revokes a site's access immediately.")
    private String revoke;

    @Option(names = "--renew", description = "Renews the certificates of all kits; works offline.")
    private boolean renew;

    @Option(names = "--offline", description = "Only writes files, without contacting the servers.")
    private boolean offline;

    @Override
    public void run() {
        LogFile.anywhere();
        Optional<FederationAddresses> existing = Federation.addressesIn(out);
        requireConsistentOptions(existing.isEmpty());
        FederationAddresses addresses = addresses(existing);
        List<SiteId> named = sites.stream().map(SiteId::new).toList();
        Federation federation = new Federation(out, addresses, named, Duration.ofDays(validDays));
        Optional.ofNullable(addSite).map(SiteId::new).ifPresent(federation::add);
        Optional.ofNullable(revoke).map(SiteId::new).ifPresent(federation::revoke);
        if (renew) {
            federation.renew();
        }
        federation.changedKits().forEach(kit -> print("New or changed kit; send a copy to its owner: " + kit));
        if (addSite != null || revoke != null) {
            print("If the proxy runs with a copy of " + federation.kit("registry-proxy")
                    + ", copy the file 'revoked' to it.");
        }
        if (renew) {
            print("The new certificates are valid for " + validDays
                    + " days. Old kits work until they expire, so you can replace them in any order.");
            return;
        }
        Optional.ofNullable(addSite).or(() -> sites.stream().findFirst()).ifPresent(this::printHelmCommands);
        if (offline || existing.isEmpty()) {
            printNextStep(federation);
            return;
        }
        print("Connecting to " + addresses.adminBrokers() + ".");
        Kit operator = Kit.read(federation.kit("operator"));
        federation.provision(new LinkSettings(operator.federation(), operator.broker(), operator.registry()));
        print("Federation " + addresses.name() + " is ready for runs. Its sites are " + federation.sites() + ".");
    }

    private void printNextStep(Federation federation) {
        print(federation
                .composeFile()
                .map(file -> "Next: build the image (docs/deploy.md). Then start the servers and create the users with"
                        + " docker compose --project-directory " + file.getParent() + " up --detach"
                        + System.lineSeparator() + "Without Docker, follow that section of docs/hosting.md instead.")
                .orElse("Next: start the brokers and the registry proxy (docs/hosting.md), then run"
                        + " ./asyndgan provision --out " + out));
    }

    private void printHelmCommands(String site) {
        print("On Kubernetes (docs/hosting.md), a site such as " + site + " starts from its kit with:");
        print("  kubectl create secret generic " + site + "-kit --from-file=" + site);
        print("  helm install " + site + " infra/helm/asyndgan --set image=IMAGE,data.claim=CLAIM");
        print("A site joins a run only after its staff have approved it (docs/hospital.md).");
    }

    private void requireConsistentOptions(boolean isFirst) {
        require(
                !isFirst || (!sites.isEmpty() && brokers != null && adminBrokers != null && registry != null),
                "The folder " + out
                        + " has no federation yet. Create one with --sites, --brokers, --admin-brokers and --registry.");
        require(addSite == null || revoke == null, "--add-site and --revoke cannot be combined; use separate calls.");
        require(
                !renew || (sites.isEmpty() && addSite == null && revoke == null),
                "--renew does not contact the brokers; add or revoke sites in a separate call.");
        require(revoke == null || !offline, "--revoke needs the brokers; omit --offline.");
        require(validDays > 0, "--valid-days must be at least 1.");
    }

    private FederationAddresses addresses(Optional<FederationAddresses> existing) {
        FederationAddresses old = existing.orElseGet(() ->
                new FederationAddresses(LinkSettings.DEFAULT_FEDERATION, brokers, adminBrokers, registry, List.of()));
        return new FederationAddresses(
                Objects.requireNonNullElse(name, old.name()),
                Objects.requireNonNullElse(brokers, old.brokers()),
                Objects.requireNonNullElse(adminBrokers, old.adminBrokers()),
                Objects.requireNonNullElse(registry, old.registry()),
                Objects.requireNonNullElse(hosts, old.hosts()));
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    private void print(String message) {
        spec.commandLine().getOut().println(message);
    }
}
