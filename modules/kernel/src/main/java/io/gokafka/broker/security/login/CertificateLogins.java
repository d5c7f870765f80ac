package io.gokafka.broker.security.login;

import io.gokafka.api.config.Settings;
import io.gokafka.api.security.Session;
import io.gokafka.broker.codec.IssueTime;
import io.gokafka.broker.config.NameSource;
import io.gokafka.broker.config.SecurityKeys;
import io.gokafka.broker.security.tls.CertificateNames;
import io.gokafka.broker.security.tls.PeerCertificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Creates the session for a peer that has presented a certificate. Thread-safe. */
final class CertificateLogins {
    private record OfCertificate(String user, PeerCertificate peer, Instant issued, Users users) implements Session {
        @Override
        public boolean isBroker() {
            return peer.isBroker();
        }

        @Override
        public boolean isByCertificate() {
            return true;
        }

        @Override
        public Optional<String> ended() {
            return isBroker() ? peer.problem() : peer.problem().or(() -> users.revocation(user, "certificate", issued));
        }
    }

    private final List<NameSource> sources;
    private final UnaryOperator<String> rules;
    private final Users users;

    CertificateLogins(Settings settings, Users users) {
        this.users = users;
        sources = settings.get(SecurityKeys.NAME_SOURCES);
        rules = settings.get(SecurityKeys.NAME_RULES);
    }

    /** Throws {@link Refusal} if the certificate is no longer valid, or no username can be derived from it. */
    Session session(PeerCertificate peer) {
        X509Certificate certificate = peer.certificate();
        String user = peer.isBroker() ? brokerName(certificate) : userName(certificate);
        Session session = new OfCertificate(user, peer, IssueTime.of(certificate), users);
        session.ended().ifPresent(why -> {
            throw new Refusal(why);
        });
        return session;
    }

    /** The name that the audit log shows. */
    private static String brokerName(X509Certificate certificate) {
        return names(certificate, List.of(NameSource.values()))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("broker");
    }

    private String userName(X509Certificate certificate) {
        return names(certificate, sources)
                .map(rules)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElseThrow(
                        () -> new Refusal(
                                sources.equals(List.of(NameSource.SUBJECT))
                                                && !CertificateNames.subject(certificate)
                                                        .isEmpty()
                                        ? "tls-name-rules cannot derive a username from subject '"
                                                + CertificateNames.subject(certificate) + "'"
                                        : "tls-name-rules cannot derive a username from "
                                                + CertificateNames.describe(certificate)
                                                + "; set tls-name-sources=uri,dns,email,subject to include its subject alternative names"));
    }

    private static Stream<String> names(X509Certificate certificate, List<NameSource> from) {
        return from.stream().flatMap(source -> CertificateNames.of(certificate, source).stream());
    }
}
