package io.gokafka.broker.security.tls;

import io.gokafka.broker.text.Printable;
import io.gokafka.common.tls.TlsContexts;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;

/**
 * Validates peers' certificate chains against a snapshot of the CAs and revocation lists. Reloading the files creates a new instance.
 *
 * <p>Threading: thread-safe.
 */
final class Trust {
    private static final int MAX_REMEMBERED = 10_000;

    /**
     * A valid chain.
     *
     * @param untilMillis the earliest expiry in the chain, in epoch milliseconds
     * @param isOfBrokersAuthority whether the chain's CA may issue broker certificates
     */
    record Valid(long untilMillis, boolean isOfBrokersAuthority) {}

    private final BrokerIdentity identity;
    private final List<X509Certificate> all;
    private final Set<TrustAnchor> ofBrokers;
    private final Set<TrustAnchor> ofAll;
    private final List<X509Certificate> onlyOfClients;
    private final Revocations revocations;
    private final X509TrustManager jdk;

    /** Cached results by chain digest, because HTTP authenticates every request and connections share certificates. */
    private final Map<String, Valid> remembered = new ConcurrentHashMap<>();

    /**
     * Creates an instance.
     *
     * @param ownChain this broker's certificate and its issuers
     * @param authorities the CAs in {@code tls-ca-file}
     * @param ofClients the CAs in {@code tls-clients-ca-file}. Of these, only this broker's own CA may issue broker certificates
     */
    Trust(
            BrokerIdentity identity,
            List<X509Certificate> ownChain,
            List<X509Certificate> authorities,
            List<X509Certificate> ofClients,
            Revocations revocations) {
        this.identity = identity;
        this.revocations = revocations;
        all = Stream.concat(authorities.stream(), ofClients.stream()).distinct().toList();
        ofAll = anchors(all.stream());
        onlyOfClients = ofClients.stream()
                .filter(each -> !hasKeyOf(ownChain, each)
                        && ownChain.stream().noneMatch(own -> Revocations.hasSigned(each, own)))
                .toList();
        ofBrokers = anchors(
                authorities.stream().filter(each -> identity.mayComeFrom(each) && !hasKeyOf(onlyOfClients, each)));
        jdk = TlsContexts.trust(all);
    }

    private static Set<TrustAnchor> anchors(Stream<X509Certificate> authorities) {
        return authorities.map(each -> new TrustAnchor(each, null)).collect(Collectors.toUnmodifiableSet());
    }

    private static boolean hasKeyOf(List<X509Certificate> certificates, X509Certificate other) {
        return certificates.stream().anyMatch(each -> each.getPublicKey().equals(other.getPublicKey()));
    }

    List<X509Certificate> authorities() {
        return all;
    }

    /** The number of CAs that may issue broker certificates, not counting those signed by another of them. */
    long rootsOfBrokers() {
        List<X509Certificate> certificates =
                ofBrokers.stream().map(TrustAnchor::getTrustedCert).toList();
        return certificates.stream()
                .filter(each -> certificates.stream()
                        .noneMatch(other -> !other.equals(each) && Revocations.hasSigned(other, each)))
                .count();
    }

    Revocations revocations() {
        return revocations;
    }

    /** Why a valid chain does not belong to a broker, or empty if it does. A broker certificate may be server-only. */
    Optional<String> whyNoBroker(X509Certificate certificate, Valid valid) {
        if (!identity.matches(certificate)) {
            return Optional.of(identity.mismatch(certificate));
        }
        return valid.isOfBrokersAuthority()
                ? Optional.empty()
                : Optional.of(CertificateNames.describe(certificate) + " is signed by '" + issuer(certificate)
                        + "', which is trusted only for clients. To trust it for brokers, list it in tls-ca-file instead of"
                        + " tls-clients-ca-file, and set tls-broker-subjects");
    }

    /**
     * Checks signatures, validity periods and revocations.
     *
     * @param chain as sent by the peer, with its own certificate first
     * @throws CertificateException with a human-readable message and no cause
     */
    Valid check(List<X509Certificate> chain, Instant now) throws CertificateException {
        String digest = digest(chain);
        Valid valid = remembered.get(digest);
        if (valid == null || now.toEpochMilli() > valid.untilMillis()) {
            valid = judge(chain, now);
            if (remembered.size() >= MAX_REMEMBERED) {
                remembered.clear();
            }
            remembered.put(digest, valid);
        }
        return valid;
    }

    private Valid judge(List<X509Certificate> chain, Instant now) throws CertificateException {
        checkDates(chain.getFirst(), now);
        checkByTheJdk(chain, now);
        return checkPath(chain, now);
    }

    /**
     * Checks the CA and revocations of a chain that {@link #check} has already accepted.
     *
     * @param now the time at which the certificates must be valid, which may be in the past
     */
    Valid checkPath(List<X509Certificate> chain, Instant now) throws CertificateException {
        Optional<List<X509Certificate>> toBrokers = path(chain, ofBrokers, now);
        List<X509Certificate> path = toBrokers.or(() -> path(chain, ofAll, now)).orElse(List.of());
        if (path.isEmpty()) {
            throw untrusted(chain, now);
        }
        List<X509Certificate> known = Stream.concat(path.stream(), all.stream()).toList();
        for (X509Certificate each : path) {
            if (revocations.has(each, known)) {
                throw new CertificateException(CertificateNames.describe(each) + " has been revoked");
            }
        }
        // As in RFC 5280, the validity period of the trust anchor at the end of the path is ignored.
        return new Valid(
                expiry(path.subList(0, Math.max(1, path.size() - 1))).toEpochMilli(),
                toBrokers.isPresent() && path.stream().noneMatch(each -> hasKeyOf(onlyOfClients, each)));
    }

    /** The JDK enforces the TLS rules for algorithms and key usages, but does not report which CA it found. */
    private void checkByTheJdk(List<X509Certificate> chain, Instant now) throws CertificateException {
        X509Certificate[] array = chain.toArray(X509Certificate[]::new);
        try {
            if (CertificateNames.isForClients(array[0])) {
                jdk.checkClientTrusted(array, "UNKNOWN");
            } else {
                jdk.checkServerTrusted(array, "UNKNOWN");
            }
        } catch (CertificateException e) {
            if (e.getCause() instanceof CertPathBuilderException || lacksAuthority(chain)) {
                throw untrusted(chain, now);
            }
            throw new CertificateException(CertificateNames.describe(array[0]) + " is not valid: "
                    + Printable.text(String.valueOf(e.getMessage())));
        }
    }

    private boolean lacksAuthority(List<X509Certificate> chain) {
        return chain.stream()
                .noneMatch(each -> all.stream().anyMatch(authority -> Revocations.hasSigned(authority, each)));
    }

    private static CertificateException untrusted(List<X509Certificate> chain, Instant now)
            throws CertificateException {
        for (X509Certificate each : chain) {
            checkDates(each, now);
        }
        return new CertificateException(CertificateNames.describe(chain.getFirst())
                + " does not chain to a trusted CA: its chain ends at issuer '" + issuer(chain.getLast())
                + "'. Add the missing intermediate certificates to its file, or add that CA to tls-ca-file"
                + " (for clients: tls-clients-ca-file)");
    }

    /** The path from the peer's certificate to the CA, inclusive. */
    @SuppressWarnings("JavaUtilDate") // the JDK's parameters do not accept an Instant
    private static Optional<List<X509Certificate>> path(
            List<X509Certificate> chain, Set<TrustAnchor> anchors, Instant now) {
        try {
            X509CertSelector target = new X509CertSelector();
            target.setCertificate(chain.getFirst());
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, target);
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(now));
            parameters.setMaxPathLength(-1);
            parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
            PKIXCertPathBuilderResult result = (PKIXCertPathBuilderResult)
                    CertPathBuilder.getInstance("PKIX").build(parameters);
            List<X509Certificate> path = new ArrayList<>();
            result.getCertPath().getCertificates().forEach(each -> path.add((X509Certificate) each));
            path.add(result.getTrustAnchor().getTrustedCert());
            return Optional.of(path);
        } catch (GeneralSecurityException _) { // no path, or no CA at all
            return Optional.empty();
        }
    }

    static void checkDates(X509Certificate certificate, Instant now) throws CertificateException {
        Instant start = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isAfter(end)) {
            throw new CertificateException(CertificateNames.describe(certificate) + " expired at " + end);
        }
        if (now.isBefore(start)) {
            throw new CertificateException(CertificateNames.describe(certificate) + " is not valid before " + start
                    + "; check this machine's clock");
        }
    }

    /** The earliest expiry of these certificates. */
    static Instant expiry(List<X509Certificate> certificates) {
        return certificates.stream()
                .map(each -> each.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static String issuer(X509Certificate certificate) {
        return Printable.text(certificate.getIssuerX500Principal().getName());
    }

    private static String digest(List<X509Certificate> chain) throws CertificateException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (X509Certificate each : chain) {
                digest.update(each.getEncoded());
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (GeneralSecurityException e) {
            throw new CertificateException("cannot encode the certificate: " + e.getMessage());
        }
    }
}
