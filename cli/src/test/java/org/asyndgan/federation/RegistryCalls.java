package org.asyndgan.federation;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Sends requests to the registry proxy with a kit's certificate, bypassing the project's own clients. */
final class RegistryCalls {

    static final String CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";

    private RegistryCalls() {}

    static int status(Path kit, String method, String url) {
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                    .header("Content-Type", CONTENT_TYPE)
                    .method(
                            method,
                            method.equals("GET")
                                    ? HttpRequest.BodyPublishers.noBody()
                                    : HttpRequest.BodyPublishers.ofString("{\"schema\":\"\\\"string\\\"\"}"))
                    .build();
            return HttpClient.newBuilder()
                    .sslContext(tls(kit))
                    .build()
                    .send(request, HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        } catch (IOException | GeneralSecurityException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sends a GET with a raw target, which Java's client would reject or normalise. */
    static int statusOfTarget(Path kit, int port, String target) {
        return Integer.parseInt(exchange(kit, port, "GET " + target, "").split(" ", -1)[1]);
    }

    /** Sends a raw request, such as {@code GET /subjects}, and returns the raw response. */
    static String exchange(Path kit, int port, String request, String body) {
        try (Socket socket = tls(kit).getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\nHost: registry.example.org\r\nConnection: close\r\nContent-Type: "
                                    + CONTENT_TYPE + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static SSLContext tls(Path kit) throws GeneralSecurityException, IOException {
        Map<String, String> client = Kit.read(kit).broker().client();
        char[] password = client.get("ssl.key.password").toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store(client.get("ssl.keystore.location"), password), password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store(client.get("ssl.truststore.location"), password));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return tls;
    }

    private static KeyStore store(String file, char[] password) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream bytes = Files.newInputStream(Path.of(file))) {
            store.load(bytes, password);
        }
        return store;
    }
}
