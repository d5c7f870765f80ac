package io.gokafka.broker.security.tls;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.security.Tls;
import io.gokafka.api.tls.TlsContexts;
import io.gokafka.broker.config.SecurityKeys;
import java.lang.System.Logger.Level;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;

/**
 * The broker's TLS contexts, made from its files and made again when those change. Connections that exist are not touched.
 *
 * <p>Threading: one thread calls {@link #reload}; the rest is safe for use by several threads.
 */
public final class Certificates {
    private static final System.Logger LOG = System.getLogger(Certificates.class.getName());
    private static final Duration WARNING = Duration.ofDays(14);

    private record Loaded(TlsFiles files, SSLContext clients, SSLContext brokers, BrokerTrust trust, Instant expiry) {}

    private final Settings settings;
    private final InstantSource clock;
    private final Tls tls;
    private volatile Loaded loaded;
    private String problem = "";
    private boolean problemIsLogged;
    private Instant nextWarning = Instant.MIN;

    /** Reads the files; throws {@link ConfigException} when they cannot be used. */
    public Certificates(Settings settings, InstantSource clock) {
        this.settings = settings;
        this.clock = clock;
        loaded = load(TlsFiles.read(settings));
        tls = new Tls(new CurrentContext(() -> loaded.clients()), new CurrentContext(() -> loaded.brokers()));
    }

    /** The contexts. */
    public Tls tls() {
        return tls;
    }

    /** Whether a certificate that a handshake has verified is a broker's. */
    public boolean isOfBroker(X509Certificate certificate) {
        return loaded.trust().isOfBroker(certificate);
    }

    /** When the broker's certificate, or one of its chain, expires. */
    public Instant expiry() {
        return loaded.expiry();
    }

    /** Takes over files that have changed. Broken ones leave the old contexts in place. */
    public void reload() {
        try {
            TlsFiles files = TlsFiles.read(settings);
            if (!files.equals(loaded.files())) {
                loaded = load(files);
                LOG.log(Level.INFO, "new TLS files are in use; the certificate expires at {0}", expiry());
            }
            problem = "";
        } catch (ConfigException e) {
            tell(String.valueOf(e.getMessage()));
        }
        warnOfExpiry();
    }

    /** Only what is seen twice: files may be caught while they are being replaced. */
    private void tell(String now) {
        if (!now.equals(problem)) {
            problem = now;
            problemIsLogged = false;
        } else if (!problemIsLogged) {
            problemIsLogged = true;
            LOG.log(Level.ERROR, "the TLS files cannot be used, so the earlier ones stay in use: {0}", now);
        }
    }

    private void warnOfExpiry() {
        Instant now = clock.instant();
        if (now.plus(WARNING).isAfter(expiry()) && now.isAfter(nextWarning)) {
            nextWarning = now.plus(Duration.ofDays(1));
            LOG.log(
                    Level.WARNING,
                    "the certificate in {0} expires at {1}: replace it, as by ''gokafka secure renew''",
                    loaded.files().certificate(),
                    expiry());
        }
    }

    private Loaded load(TlsFiles files) {
        KeyStore.PrivateKeyEntry own = files.certificate().identity(files.key());
        X509Certificate[] chain = Arrays.stream(own.getCertificateChain())
                .map(X509Certificate.class::cast)
                .toArray(X509Certificate[]::new);
        Instant expiry = Arrays.stream(chain)
                .map(each -> each.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
        if (expiry.isBefore(clock.instant())) {
            throw new ConfigException("the certificate in " + files.certificate() + " has expired at " + expiry
                    + ": replace it, as by 'gokafka secure renew'");
        }
        X509TrustManager authorities = TlsContexts.trust(files.authorities().certificates());
        BrokerTrust trust = new BrokerTrust(
                authorities,
                settings.get(SecurityKeys.BROKER_SUBJECTS)
                        .orElseGet(() -> Pattern.compile(BrokerTrust.subject(chain[0]), Pattern.LITERAL)));
        checkOwn(chain, trust, files);
        return new Loaded(
                files,
                TlsContexts.of(Optional.of(own), authorities),
                TlsContexts.of(Optional.of(own), trust),
                trust,
                expiry);
    }

    /** The other brokers would refuse it, perhaps weeks later, when a connection is made anew. */
    private static void checkOwn(X509Certificate[] chain, BrokerTrust trust, TlsFiles files) {
        try {
            trust.checkClientTrusted(chain, "UNKNOWN");
            trust.checkServerTrusted(chain, "UNKNOWN");
        } catch (CertificateException e) {
            throw new ConfigException("brokers would refuse the certificate in " + files.certificate() + ": "
                    + e.getMessage() + ". It must be signed by an authority in " + files.authorities()
                    + ", and be for servers and for clients");
        }
    }
}
