package org.asyndgan.federation;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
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
import org.asyndgan.base.TextFile;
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
 * The certificate authority (CA) of a federation.
 *
 * <p>Keys use the elliptic curve P-256. Key stores are PKCS#12, which the Kafka and registry clients both support.
 */
final class Authority {

    private static final Duration CA_VALIDITY = Duration.ofDays(3650);
    private static final Duration BACKDATED = Duration.ofHours(1);
    private static final String ENTRY = "key";
    private static final int SERIAL_BITS = 127;
    private static final int KEY_CERT_SIGN = 5;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final X509Certificate certificate;
    private final PrivateKey key;

    private Authority(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    /** Loads the CA from the operator's folder, first storing {@code initial} there if the folder has no CA. */
    static Authority in(Path folder, Supplier<Authority> initial) {
        Path certificateFile = folder.resolve("authority/certificate.pem");
        Path keyFile = folder.resolve("authority/key.pem");
        if (!Files.exists(certificateFile)) {
            Authority authority = initial.get();
            Secrets.write(keyFile, pem(authority.key));
            Secrets.write(certificateFile, authority.certificatePem());
        }
        return read(certificateFile, keyFile);
    }

    /** Creates a CA that is valid for ten years. */
    static Authority create(String name, Instant now) {
        KeyPair pair = generateKeyPair();
        X500Principal subject = new X500Principal("CN=" + name);
        try {
            var builder = builder(subject, subject, pair, now, CA_VALIDITY);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
            return new Authority(signed(builder, pair.getPrivate()), pair.getPrivate());
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new IllegalStateException("Cannot sign the CA certificate with P-256", e);
        }
    }

    /**
     * Reads the certificate and key from PEM files.
     *
     * @throws CodedException ADG-662 if they cannot be read, do not match, or are not those of a CA
     */
    static Authority read(Path certificate, Path key) {
        try (PEMParser certificates = parser(certificate);
                PEMParser keys = parser(key)) {
            Object parsedCertificate = certificates.readObject();
            Object parsedKey = keys.readObject();
            if (!(parsedCertificate instanceof X509CertificateHolder holder)) {
                throw invalid(certificate, "does not contain a certificate", null);
            }
            JcaPEMKeyConverter converter = new JcaPEMKeyConverter();
            PrivateKey privateKey;
            if (parsedKey instanceof PrivateKeyInfo info) {
                privateKey = converter.getPrivateKey(info);
            } else if (parsedKey instanceof PEMKeyPair pair) {
                privateKey = converter.getKeyPair(pair).getPrivate();
            } else {
                throw invalid(key, "does not contain an unencrypted private key", null);
            }
            X509Certificate signer = new JcaX509CertificateConverter().getCertificate(holder);
            if (!matches(privateKey, signer)) {
                throw invalid(certificate, "does not match the key in " + key, null);
            }
            boolean[] usage = signer.getKeyUsage();
            if (signer.getBasicConstraints() < 0 || (usage != null && !usage[KEY_CERT_SIGN])) {
                throw invalid(
                        certificate,
                        "may not sign certificates: it needs CA:TRUE, and keyCertSign among its key usages",
                        null);
            }
            return new Authority(signer, privateKey);
        } catch (IOException | GeneralSecurityException e) {
            throw invalid(certificate, "or " + key + " cannot be read: " + e, e);
        }
    }

    private static boolean matches(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        byte[] text = certificate.getEncoded();
        Signature signing = Signature.getInstance(algorithm(key));
        signing.initSign(key);
        signing.update(text);
        Signature verifying = Signature.getInstance(algorithm(key));
        verifying.initVerify(certificate.getPublicKey());
        verifying.update(text);
        return verifying.verify(signing.sign());
    }

    private static String algorithm(PrivateKey key) {
        return key.getAlgorithm().startsWith("EC") ? "SHA256withECDSA" : "SHA256with" + key.getAlgorithm();
    }

    private static PEMParser parser(Path file) throws IOException {
        return new PEMParser(new StringReader(TextFile.read(file)));
    }

    private static CodedException invalid(Path file, String why, Exception cause) {
        return new CodedException(
                ErrorCode.AUTHORITY_INVALID,
                "The CA file " + file + " " + why + ". Restore the folder authority from a backup.",
                cause);
    }

    /** Fails with ADG-662 unless the CA is valid today, and outlasts a certificate that is valid from {@code from}. */
    void requireValidFor(Duration validity, Instant from) {
        Instant start = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (Instant.now().isBefore(start) || from.plus(validity).isAfter(end)) {
            throw new CodedException(
                    ErrorCode.AUTHORITY_INVALID,
                    "The CA is valid from " + start + " to " + end + ", which does not cover the next "
                            + validity.toDays() + " days. Lower --valid-days, or start a new folder.");
        }
    }

    byte[] certificatePem() {
        return pem(certificate);
    }

    private static byte[] pem(Object value) {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            // PKCS#8 records the key's algorithm.
            writer.writeObject(
                    value instanceof PrivateKey privateKey ? new JcaPKCS8Generator(privateKey, null) : value);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Issues a new key and certificate as a PKCS#12 store.
     *
     * @param commonName the party's user name at the brokers
     * @param hosts subject alternative names of a server; empty for a client
     */
    byte[] issue(String commonName, Collection<String> hosts, Duration validity, Instant now, String password) {
        requireValidFor(validity, now);
        KeyPair pair = generateKeyPair();
        try {
            var extensions = new JcaX509ExtensionUtils();
            X500Principal subject = new X500Principal("CN=" + commonName);
            var builder = builder(certificate.getSubjectX500Principal(), subject, pair, now, validity);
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
            throw new IllegalStateException("Cannot sign or store the certificate", e);
        }
    }

    /** Returns a PKCS#12 trust store that contains only this CA. */
    byte[] trust(String password) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setCertificateEntry("authority", certificate);
            return bytes(store, password);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("Cannot create the trust store", e);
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

    private static X509Certificate signed(JcaX509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException, OperatorCreationException {
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder(algorithm(key)).build(key)));
    }

    private static byte[] bytes(KeyStore store, String password) throws GeneralSecurityException, IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, password.toCharArray());
        return bytes.toByteArray();
    }

    private static KeyPair generateKeyPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support P-256", e);
        }
    }

    private static JcaX509v3CertificateBuilder builder(
            X500Principal issuer, X500Principal subject, KeyPair pair, Instant now, Duration validity) {
        BigInteger serial = new BigInteger(SERIAL_BITS, RANDOM).setBit(0);
        return new JcaX509v3CertificateBuilder(
                issuer,
                serial,
                Date.from(now.minus(BACKDATED)),
                Date.from(now.plus(validity)),
                subject,
                pair.getPublic());
    }
}
