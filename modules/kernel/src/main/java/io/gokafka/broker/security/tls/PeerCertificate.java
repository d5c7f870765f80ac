package io.gokafka.broker.security.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * The certificate of one connection's peer, for as long as the connection or a session lasts. The chain is checked again only when the
 * TLS files have changed or a certificate has expired.
 *
 * <p>The dates of a broker's certificate count only when the broker shows it, as in Kafka. All connections between brokers would else end
 * at one moment, weeks after a renewal, and leaders would be elected anew. A revocation ends such a connection at any time.
 *
 * <p>Threading: safe for use by several threads; nothing waits.
 */
public final class PeerCertificate {
    private static final long REPORT_INTERVAL_MILLIS = 60_000;

    /** Gives the trust that is in force. */
    interface Source {
        Trust trust();

        /** A client uses a valid certificate. Called at the login, and once a minute shortly before the certificate expires. */
        void usedByClient(X509Certificate certificate);

        /** A certificate that was valid has expired at this time, so TLS sessions from before that time must not be resumed. */
        void expired(long atMillis);
    }

    private record Checked(Trust by, long untilMillis, Optional<String> problem) {}

    private final List<X509Certificate> chain;
    private final Source source;
    private final InstantSource clock;
    private final Instant shownAt;
    private final boolean isBroker;
    private volatile Checked checked;
    private volatile long nextReportMillis;

    PeerCertificate(List<X509Certificate> chain, Source source, InstantSource clock) {
        this.chain = chain;
        this.source = source;
        this.clock = clock;
        shownAt = clock.instant();
        Trust trust = source.trust();
        boolean isOfBroker = false;
        try {
            Trust.Valid valid = trust.check(chain, shownAt);
            isOfBroker = trust.whyNoBroker(chain.getFirst(), valid).isEmpty();
            checked = new Checked(trust, isOfBroker ? Long.MAX_VALUE : valid.untilMillis(), Optional.empty());
        } catch (CertificateException e) {
            checked = failed(trust, e);
        }
        isBroker = isOfBroker;
    }

    /** The peer's own certificate. */
    public X509Certificate certificate() {
        return chain.getFirst();
    }

    /** Whether the certificate was a broker's when the peer showed it. */
    public boolean isBroker() {
        return isBroker;
    }

    /** Why the certificate has ended, if it has: it is revoked, its authority was taken out, or it is a user's and has expired. That is final. */
    @SuppressWarnings("ReferenceEquality") // new files make a new object
    public Optional<String> problem() {
        Checked last = checked;
        Trust trust = source.trust();
        long now = clock.millis();
        if (last.problem().isEmpty() && (last.by() != trust || now > last.untilMillis())) {
            last = checkAgain(trust);
            checked = last;
        }
        if (!isBroker && now > nextReportMillis && last.problem().isEmpty()) {
            nextReportMillis = Math.max(
                    now + REPORT_INTERVAL_MILLIS,
                    Expiry.warningStart(certificate(), Expiry.NOTICE).toEpochMilli());
            source.usedByClient(certificate());
        }
        return last.problem();
    }

    /** The names are not compared again: while brokers take new certificates one after the other, their names may differ. */
    private Checked checkAgain(Trust trust) {
        try {
            if (!isBroker) {
                return new Checked(trust, trust.check(chain, clock.instant()).untilMillis(), Optional.empty());
            }
            Trust.Valid valid = trust.checkPath(chain, shownAt);
            return new Checked(
                    trust,
                    Long.MAX_VALUE,
                    valid.isOfBrokersAuthority() ? Optional.empty() : trust.whyNoBroker(certificate(), valid));
        } catch (CertificateException e) {
            return failed(trust, e);
        }
    }

    private Checked failed(Trust trust, CertificateException why) {
        long now = clock.millis();
        chain.stream()
                .mapToLong(each -> each.getNotAfter().toInstant().toEpochMilli())
                .filter(end -> end < now)
                .max()
                .ifPresent(source::expired);
        return new Checked(trust, Long.MAX_VALUE, Optional.of(String.valueOf(why.getMessage())));
    }
}
