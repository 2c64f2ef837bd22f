package org.asyndgan.federation;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedSet;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.format.Json;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.base.format.StoredFormat;
import tools.jackson.core.JacksonException;

/**
 * The content of {@code federation.json}, which has no secrets. {@link Federation} modifies its sets in place.
 *
 * @param sites all sites ever admitted, since journals refer to them
 * @param revoked the sites whose access is revoked
 * @param formerUsers the user names of revoked and replaced kits, which are never granted permissions again
 */
record FederationFile(
        FederationAddresses addresses,
        SortedSet<String> sites,
        SortedSet<String> revoked,
        SortedSet<String> formerUsers) {

    static final String FILE = "federation.json";

    static Optional<FederationFile> in(Path folder) {
        Path file = folder.resolve(FILE);
        try {
            return Files.exists(file)
                    ? Optional.of(Json.MAPPER.treeToValue(
                            Migrations.unchanged(file, Json.MAPPER.readTree(file.toFile())), FederationFile.class))
                    : Optional.empty();
        } catch (JacksonException e) {
            throw new CodedException(
                    ErrorCode.FEDERATION_MISMATCH,
                    "The file " + file + " cannot be read. Restore it from a backup.",
                    e);
        }
    }

    /** Returns {@code F.PARTY}, then {@code F.PARTY.2} and so on, so an old kit never inherits a new kit's ACLs. */
    String userOf(String party) {
        String first = party.equals(Kit.OPERATOR) || party.equals(Kit.BROKER) ? party : addresses.name() + "." + party;
        String user = first;
        for (int number = 2; formerUsers.contains(user); number++) {
            user = first + "." + number;
        }
        return user;
    }

    void write(Path folder) {
        Secrets.write(
                folder.resolve(FILE),
                StoredFormat.stated(Json.MAPPER.valueToTree(this))
                        .toPrettyString()
                        .getBytes(StandardCharsets.UTF_8));
    }
}
