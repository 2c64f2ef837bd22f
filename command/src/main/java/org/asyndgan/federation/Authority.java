package org.asyndgan.federation;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.function.Supplier;
import javax.security.auth.x500.X500Principal;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The certificate authority of a federation.
 *
 * <p>Keys are elliptic (P-256). Stores are PKCS#12, which Kafka's clients, the registry's client and Java read alike.
 */
final class Authority {

    private static final Duration AUTHORITY_LIFE = Duration.ofDays(3650);
    private static final Duration BACKDATED = Duration.ofHours(1);
    private static final String ENTRY = "key";
    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final X509Certificate certificate;
    private final PrivateKey key;

    private Authority(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    /** The authority in the operator's folder; if there is none, {@code first} is stored there. */
    static Authority in(Path folder, Supplier<Authority> first) {
        Path certificateFile = folder.resolve("authority/certificate.pem");
        Path keyFile = folder.resolve("authority/key.pem");
        if (!Files.exists(certificateFile)) {
            Authority authority = first.get();
            Secrets.write(keyFile, pem(authority.key));
            Secrets.write(certificateFile, authority.certificatePem());
        }
        return read(certificateFile, keyFile);
    }

    /** A new authority, valid for ten years. */
    static Authority make(String name, Instant now) {
        KeyPair pair = pair();
        X500Principal subject = new X500Principal("CN=" + name);
        try {
            var builder = new JcaX509v3CertificateBuilder(
                    subject,
                    serial(),
                    Date.from(now.minus(BACKDATED)),
                    Date.from(now.plus(AUTHORITY_LIFE)),
                    subject,
                    pair.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
            return new Authority(signed(builder, pair.getPrivate()), pair.getPrivate());
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new IllegalStateException("Every Java runtime can sign with P-256", e);
        }
    }

    /**
     * Reads certificate and key from PEM files.
     *
     * @throws CodedException ADG-662 if they cannot be read or do not belong together
     */
    static Authority read(Path certificate, Path key) {
        try (PEMParser certificates = parser(certificate);
                PEMParser keys = parser(key)) {
            Object one = certificates.readObject();
            Object other = firstKey(keys);
            if (!(one instanceof X509CertificateHolder holder)) {
                throw unusable(certificate, "holds no certificate", null);
            }
            JcaPEMKeyConverter converter = new JcaPEMKeyConverter();
            PrivateKey secret;
            if (other instanceof PrivateKeyInfo info) {
                secret = converter.getPrivateKey(info);
            } else if (other instanceof PEMKeyPair pair) {
                secret = converter.getKeyPair(pair).getPrivate();
            } else {
                throw unusable(key, "holds no unencrypted private key", null);
            }
            X509Certificate signer = new JcaX509CertificateConverter().getCertificate(holder);
            if (!isOf(secret, signer)) {
                throw unusable(certificate, "is not that of the key in " + key, null);
            }
            return new Authority(signer, secret);
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(certificate, "or " + key + " cannot be read: " + e, e);
        }
    }

    /** OpenSSL writes the name of an elliptic curve before a key on it. */
    private static Object firstKey(PEMParser keys) throws IOException {
        Object one = keys.readObject();
        while (one != null && !(one instanceof PrivateKeyInfo) && !(one instanceof PEMKeyPair)) {
            one = keys.readObject();
        }
        return one;
    }

    private static boolean isOf(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        byte[] text = certificate.getEncoded();
        Signature signing = Signature.getInstance(algorithm(key));
        signing.initSign(key);
        signing.update(text);
        Signature reading = Signature.getInstance(algorithm(key));
        reading.initVerify(certificate.getPublicKey());
        reading.update(text);
        return reading.verify(signing.sign());
    }

    private static String algorithm(PrivateKey key) {
        return key.getAlgorithm().startsWith("EC") ? "SHA256withECDSA" : "SHA256with" + key.getAlgorithm();
    }

    private static PEMParser parser(Path file) throws IOException {
        return new PEMParser(Files.newBufferedReader(file, StandardCharsets.US_ASCII));
    }

    private static CodedException unusable(Path file, String why, Exception cause) {
        return new CodedException(
                ErrorCode.AUTHORITY_INVALID,
                "The authority's file " + file + " " + why
                        + ". Name with --ca and --ca-key the PEM files of an authority's certificate and key.",
                cause);
    }

    byte[] certificatePem() {
        return pem(certificate);
    }

    private static byte[] pem(Object value) {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            // Keys as PKCS#8, which says what kind of key it is.
            writer.writeObject(value instanceof PrivateKey secret ? new JcaPKCS8Generator(secret, null) : value);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * A key with its certificate, as a PKCS#12 store.
     *
     * @param commonName the party's name, by which it is known to the broker
     * @param hosts names and addresses under which it is reached as a server; empty for clients
     */
    byte[] issue(String commonName, Collection<String> hosts, Duration life, Instant now, String password) {
        KeyPair pair = pair();
        try {
            var extensions = new JcaX509ExtensionUtils();
            var builder = new JcaX509v3CertificateBuilder(
                    certificate.getSubjectX500Principal(),
                    serial(),
                    Date.from(now.minus(BACKDATED)),
                    Date.from(now.plus(life)),
                    new X500Principal("CN=" + commonName),
                    pair.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(
                    Extension.extendedKeyUsage,
                    false,
                    new ExtendedKeyUsage(
                            hosts.isEmpty()
                                    ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
                                    : new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                                    }));
            builder.addExtension(
                    Extension.authorityKeyIdentifier, false, extensions.createAuthorityKeyIdentifier(certificate));
            if (!hosts.isEmpty()) {
                builder.addExtension(Extension.subjectAlternativeName, false, names(hosts));
            }
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(ENTRY, pair.getPrivate(), password.toCharArray(), new Certificate[] {
                signed(builder, key), certificate
            });
            return bytes(store, password);
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new IllegalStateException("Every Java runtime can sign and store certificates", e);
        }
    }

    /** A PKCS#12 store that trusts this authority alone. */
    byte[] trust(String password) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setCertificateEntry("authority", certificate);
            return bytes(store, password);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("Every Java runtime can store certificates", e);
        }
    }

    private static GeneralNames names(Collection<String> hosts) {
        return new GeneralNames(hosts.stream()
                .map(host -> new GeneralName(isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new));
    }

    private static boolean isAddress(String host) {
        return host.matches("[0-9.]+") || host.contains(":");
    }

    private static X509Certificate signed(JcaX509v3CertificateBuilder builder, PrivateKey by)
            throws GeneralSecurityException, OperatorCreationException {
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder(algorithm(by)).build(by)));
    }

    private static byte[] bytes(KeyStore store, String password) throws GeneralSecurityException, IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, password.toCharArray());
        return bytes.toByteArray();
    }

    private static KeyPair pair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every Java runtime has P-256", e);
        }
    }

    private static BigInteger serial() {
        return new BigInteger(SERIAL_BITS, RANDOM).setBit(0);
    }
}
