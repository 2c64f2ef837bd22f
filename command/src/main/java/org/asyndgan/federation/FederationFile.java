package org.asyndgan.federation;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedSet;

/**
 * What the operator has decided, kept as {@code federation.json}. It holds no secret. {@link Federation} changes its sets in place.
 *
 * @param sites all that were ever admitted, since journals name them
 * @param revoked those of them that are shut out
 * @param oldCertificates hexadecimal serial numbers of replaced certificates
 */
record FederationFile(
        FederationAddresses addresses,
        SortedSet<String> sites,
        SortedSet<String> revoked,
        SortedSet<String> oldCertificates) {

    private static final String FILE = "federation.json";
    private static final ObjectMapper JSON = new ObjectMapper();

    static Optional<FederationFile> in(Path folder) {
        Path file = folder.resolve(FILE);
        try {
            return Files.exists(file)
                    ? Optional.of(JSON.readValue(file.toFile(), FederationFile.class))
                    : Optional.empty();
        } catch (IOException unreadable) {
            throw new FederationException(
                    "ADG-664", "The file " + file + " cannot be read. Restore it from a backup.", unreadable);
        }
    }

    void write(Path folder) {
        Secrets.write(
                folder.resolve(FILE), JSON.valueToTree(this).toPrettyString().getBytes(StandardCharsets.UTF_8));
    }
}
