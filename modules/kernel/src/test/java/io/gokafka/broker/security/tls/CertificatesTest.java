package io.gokafka.broker.security.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.security.audit.Audit;
import io.gokafka.broker.security.login.BrokerLogins;
import io.gokafka.broker.security.login.Users;
import io.gokafka.common.tls.KeyFile;
import io.gokafka.common.tls.TlsContexts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Who is trusted as a broker or as a user, and for how long. */
@Tag("slow")
class CertificatesTest {
    private static final String HOST = "node.example.org";

    private final OpenSsl openssl;
    private Duration later = Duration.ZERO;
    private final InstantSource clock = () -> Instant.now().plus(later);

    CertificatesTest(@TempDir Path folder) {
        openssl = new OpenSsl(folder);
    }

    @BeforeEach
    void makeFiles() throws Exception {
        openssl.run("""
                authority ca '/CN=gokafka CA 1'
                cp ca.pem trusted.pem
                issue broker ca '/OU=gokafka brokers/CN=broker' 100 subjectAltName=DNS:node.example.org,DNS:node.internal,IP:127.0.0.1
                issue ann ca /CN=ann 10
                """);
    }

    @Test
    void aCertificateForServersOnlyServesBrokersButNoUser() throws Exception {
        openssl.run("""
                issue public ca /CN=kafka 30 subjectAltName=DNS:node.example.org extendedKeyUsage=serverAuth
                issue web ca /CN=web 30 extendedKeyUsage=serverAuth
                """);
        Broker broker = new Broker("public");
        broker.replicateWith(new Broker("public"));
        assertTrue(broker.session(broker.calledBy(new Broker("public"))).isBroker());
        assertRefused("is valid only for servers", () -> broker.login(client("web")));
    }

    @Test
    void clientsSeeTheirOwnCertificateAndBrokersSeeTheBrokers() throws Exception {
        openssl.run("""
                authority world
                issue public world /CN=public 30 subjectAltName=DNS:*.example.org,DNS:only.example.com extendedKeyUsage=serverAuth
                """);
        String[] settings = {"tls-clients-certificate-file=public.pem", "tls-clients-key-file=public.key"};
        Broker broker = new Broker("broker", settings);
        SSLContext world = TlsContexts.of(
                Optional.empty(), TlsContexts.trust(file("world.pem").certificates()));

        assertEquals(
                "CN=public",
                Link.ofGrpc(world.createSSLEngine(HOST, 1), broker.accept()).shown());
        assertEquals("CN=public", new Link(world.createSSLEngine(), broker.accept()).shown());
        assertTrue(broker.session(broker.calledBy(new Broker("broker"))).isBroker());
        broker.replicateWith(new Broker("broker"));
        // As a broker that joins through the HTTP port.
        assertTrue(
                broker.session(new Link(new Broker("broker").certificates.tls().connectToBroker(), broker.accept()))
                        .isBroker());
        SSLContext peer = new Broker("broker", settings).certificates.tls().brokers();
        Link.ofGrpc(peer.createSSLEngine("only.example.com", 1), broker.accept());
        for (String privateHost : List.of("node.internal", "127.0.0.1")) {
            Link.ofGrpc(client("ann").createSSLEngine(privateHost, 1), broker.accept());
        }
        assertEquals(
                file("public.pem").certificates().getFirst().getNotAfter().toInstant(), broker.certificates.expiry());
        assertRefused("belongs in tls-clients-certificate-file", () -> new Broker("public"));
    }

    @Test
    void selfSignedCertificatesServeAsTheirOwnAuthorities() throws Exception {
        openssl.run("authority alone; authority bob; cat alone.pem bob.pem > trusted.pem; cp alone.pem ca.pem");
        Broker broker = new Broker("alone");
        broker.replicateWith(new Broker("alone"));
        assertEquals("CN=bob", broker.login(client("bob")).user());
    }

    @Test
    void aBrokersCertificateMustNameItsHost() {
        assertRefused(
                "other.example.org",
                () -> Link.ofGrpc(
                        new Broker("broker").certificates.tls().brokers().createSSLEngine("other.example.org", 1),
                        new Broker("broker").accept()));
    }

    @Test
    void brokersWithoutASubjectAreMatchedByAlternativeNames() throws Exception {
        openssl.run("""
                issue one ca / 30 subjectAltName=critical,DNS:node.example.org
                issue two ca / 30 subjectAltName=critical,DNS:node2.example.org
                issue app ca / 30 subjectAltName=critical,DNS:app.example.org
                """);
        new Broker("one").replicateWith(new Broker("one"));
        assertRefused("tls-broker-names", () -> new Broker("one").replicateWith(new Broker("two")));
        String names = "tls-broker-names=node[0-9]*\\.example\\.org";
        Broker one = new Broker("one", names, "tls-name-sources=uri,dns");
        one.replicateWith(new Broker("two", names));
        assertEquals("app.example.org", one.login(client("app")).user());
        assertFalse(one.login(client("app")).isBroker());
        assertRefused("tls-name-sources", () -> new Broker("one").login(client("app")));
        new Broker("one", "tls-broker-subjects=.*").replicateWith(new Broker("two", "tls-broker-subjects=.*"));
        assertRefused(
                "cannot derive a username", () -> new Broker("broker", "tls-broker-subjects=.*").login(client("app")));
    }

    @Test
    void workloadsOfSpireAreToldApartByTheirUri() throws Exception {
        openssl.run("""
                issue kafka ca /C=US/O=SPIRE 30 subjectAltName=URI:spiffe://example.org/kafka
                issue app ca /C=US/O=SPIRE 30 subjectAltName=URI:spiffe://example.org/app
                """);
        Broker broker = new Broker(
                "kafka", "tls-name-sources=uri", "tls-name-rules=RULE:^spiffe:\\/\\/example.org\\/(.*)$/$1/");
        assertTrue(broker.session(broker.calledBy(new Broker("kafka"))).isBroker());
        Session app = broker.login(client("app"));
        assertEquals("app", app.user());
        assertFalse(app.isBroker());
    }

    @Test
    void anAuthorityOfClientsMakesNoBroker() throws Exception {
        openssl.run("""
                authority team '/CN=gokafka CA 2'
                issue posing team '/OU=gokafka brokers/CN=broker' 30
                issue below ca /CN=below 30 basicConstraints=critical,CA:true
                issue deep below '/OU=gokafka brokers/CN=broker' 30
                cat below.pem >> deep.pem
                cat team.pem below.pem ca.pem > clients.pem
                cat team.pem >> trusted.pem
                """);
        Broker broker = new Broker("broker", "tls-clients-ca-file=clients.pem");
        assertEquals("CN=ann", broker.login(client("ann")).user());
        for (String name : List.of("posing", "deep")) {
            assertFalse(broker.login(client(name)).isBroker(), name);
            assertRefused(
                    "is trusted only for clients",
                    () -> new Link(
                            client(name).createSSLEngine(),
                            broker.certificates.tls().acceptBroker()));
        }
    }

    @Test
    void theSubjectOfSecureInitCountsOnlyFromAuthoritiesOfSecureInit() throws Exception {
        openssl.run("""
                authority team
                authority next '/CN=gokafka CA 2'
                issue posing team '/OU=gokafka brokers/CN=broker' 30
                issue renewed next '/OU=gokafka brokers/CN=broker' 30
                cat team.pem next.pem >> trusted.pem
                """);
        Broker broker = new Broker("broker");
        assertFalse(broker.login(client("posing")).isBroker());
        broker.replicateWith(new Broker("renewed"));
        new Broker("broker", "tls-broker-subjects=CN=broker,OU=gokafka brokers").replicateWith(new Broker("posing"));
    }

    @Test
    void aRevokedCertificateEndsAtOnceAndOthersStay() throws Exception {
        openssl.run("issue bob ca /CN=bob 10");
        Broker broker = new Broker("broker");
        SSLContext ann = client("ann");
        Link link = Link.ofGrpc(ann.createSSLEngine(HOST, 1), broker.accept());
        Session session = broker.session(link);
        Session bob = broker.login(client("bob"));

        openssl.run("revoke ann ca; cp ca.crl revoked.pem; echo broken > broker.pem");
        broker.certificates.reload();
        assertTrue(session.ended().orElseThrow().contains("has been revoked"));
        assertRefused("has been revoked", link::exchange);
        assertRefused("has been revoked", () -> broker.login(ann));
        assertEquals(Optional.empty(), bob.ended());

        openssl.run("rm revoked.pem");
        later = Duration.ofDays(2); // the list is overdue, too
        broker.certificates.reload();
        assertRefused("has been revoked", () -> broker.login(ann));
        assertEquals("CN=bob", broker.login(client("bob")).user());
    }

    @Test
    void listsCountAsDerInAFileOfAuthoritiesAndForIntermediates() throws Exception {
        openssl.run("""
                issue middle ca /CN=middle 30 basicConstraints=critical,CA:true
                issue deep middle /CN=deep 10
                cat middle.pem >> deep.pem
                revoke middle ca
                openssl crl -in ca.crl -outform DER -out crl.der
                cat middle.pem ca.crl > with-list.pem
                authority twin '/CN=gokafka CA 1'
                revoke ann twin
                """);
        assertEquals("CN=deep", new Broker("broker").login(client("deep")).user());
        for (String setting : List.of("tls-crl-file=crl.der", "tls-clients-ca-file=with-list.pem")) {
            assertRefused("'CN=middle'", () -> new Broker("broker", setting).login(client("deep")));
        }
        assertEquals(
                "CN=ann",
                new Broker("broker", "tls-crl-file=twin.crl")
                        .login(client("ann"))
                        .user());
        assertRefused("contains no revocation list", () -> new Broker("broker", "tls-crl-file=ca.pem"));
    }

    @Test
    void anExpiredCertificateEndsItsSessionAndIsNotResumed() throws Exception {
        Broker broker = new Broker("broker");
        SSLContext ann = client("ann");
        Session session = broker.login(ann);
        later = Duration.ofDays(9);
        assertEquals(Optional.empty(), session.ended());

        later = Duration.ofDays(11);
        // The first attempt resumes the TLS session, so only the login can refuse it. The second one shakes hands anew.
        assertThrows(RequestException.class, () -> broker.login(ann));
        assertThrows(SSLException.class, () -> broker.login(ann));
        assertTrue(session.ended().orElseThrow().contains("expired at"));
    }

    @Test
    void brokersKeepTheirConnectionsWhenTheEarlierCertificateExpiresButNotWhenItIsRevoked() throws Exception {
        Broker one = new Broker("broker");
        Broker two = new Broker("broker");
        SSLContext earlier = client("broker");
        Link call = one.calledBy(two);
        Session caller = one.session(call);
        List<Link> links = List.of(one.replicateWith(two), call);
        openssl.run("""
                cp broker.pem earlier.pem
                issue broker ca '/OU=gokafka brokers/CN=broker' 200 subjectAltName=DNS:node.example.org
                """);
        one.certificates.reload();
        two.certificates.reload();

        later = Duration.ofDays(101);
        for (String change : List.of("true", "revoke ann ca; cp ca.crl revoked.pem")) {
            openssl.run(change);
            one.certificates.reload();
            for (Link link : links) {
                link.exchange();
            }
            assertEquals(Optional.empty(), caller.ended());
        }
        assertRefused("expired at", () -> one.login(earlier));

        openssl.run("revoke earlier ca; cp ca.crl revoked.pem");
        one.certificates.reload();
        for (Link link : links) {
            assertRefused("has been revoked", link::exchange);
        }
        assertTrue(caller.ended().isPresent());
        one.replicateWith(two);
    }

    @Test
    void aBrokenListHoldsUpNoOtherList() throws Exception {
        openssl.run("issue bob ca /CN=bob 10; revoke bob ca; mv ca.crl company.crl; rm ca.index");
        Broker broker = new Broker("broker", "tls-crl-file=company.crl");

        openssl.run("echo broken > company.crl; revoke ann ca; cp ca.crl revoked.pem");
        broker.certificates.reload();

        assertRefused("has been revoked", () -> broker.login(client("ann")));
        assertRefused("has been revoked", () -> broker.login(client("bob")));
    }

    @Test
    void brokersKeepTheirConnectionsUntilTheOldAuthorityIsTakenOut() throws Exception {
        Broker one = new Broker("broker");
        Broker two = new Broker("broker");
        List<Link> links = List.of(one.replicateWith(two), one.calledBy(two), two.calledBy(one));
        Session ann = one.login(client("ann"));
        openssl.run("""
                authority next
                cat next.pem >> trusted.pem
                issue broker next /CN=renamed 100 subjectAltName=DNS:node.example.org
                """);
        one.certificates.reload();
        for (Link link : links) {
            link.exchange();
        }

        openssl.run("cp next.pem trusted.pem");
        one.certificates.reload();
        for (Link link : links) {
            assertRefused("does not chain to a trusted CA", link::exchange);
        }
        assertTrue(ann.ended().isPresent());
        two.certificates.reload();
        one.replicateWith(two);
    }

    @Test
    void anOwnCertificateThatCannotServeIsNamedWithItsReason() throws Exception {
        openssl.run("""
                issue middle ca /CN=middle 30 basicConstraints=critical,CA:true
                issue alone middle /CN=alone 30
                issue client ca /CN=client 30 extendedKeyUsage=clientAuth
                revoke broker ca
                """);
        assertRefused("ends at issuer 'CN=middle'. Add the missing intermediate", () -> new Broker("alone"));
        assertRefused("is not valid for servers", () -> new Broker("client"));
        assertRefused("has been revoked", () -> new Broker("broker", "tls-crl-file=ca.crl"));
        assertThrows(ConfigException.class, () -> new Broker("broker", "tls-clients-key-file=broker.key"));
        later = Duration.ofDays(101);
        assertRefused("expired at", () -> new Broker("broker"));
    }

    @Test
    void theOwnCertificateIsNamedBeforeAndAfterItsExpiry() {
        Certificates certificates = new Broker("broker").certificates;
        later = Duration.ofDays(85);
        assertEquals(List.of(), certificates.warnings());
        later = Duration.ofDays(87);
        assertWarns(certificates, "broker.pem expires at");
        later = Duration.ofDays(101);
        assertWarns(certificates, "broker.pem expired at");
        assertFalse(certificates.isCaOrClientExpiring());
    }

    @Test
    void theAuthorityIsNamedUntilAnotherHasSignedTheBrokersCertificate() throws Exception {
        openssl.run("issue broker ca /CN=broker 2000");
        Certificates certificates = new Broker("broker").certificates;
        later = Duration.ofDays(809);
        assertEquals(List.of(), certificates.warnings());
        later = Duration.ofDays(811);
        assertWarns(certificates, "The CA 'CN=gokafka CA 1' expires at");
        assertTrue(certificates.isCaOrClientExpiring());

        openssl.run(
                "openssl req -x509 $EC -keyout next.key -out next.pem -subj /CN=next -days 2000; cat next.pem >> trusted.pem");
        certificates.reload();
        assertTrue(certificates.isCaOrClientExpiring());
        openssl.run("issue broker next /CN=broker 2000");
        certificates.reload();
        assertEquals(List.of(), certificates.warnings());
    }

    @Test
    void aClientIsNamedWhileItUsesACertificateThatExpiresSoon() throws Exception {
        openssl.run("issue renewed ca /CN=ann 50");
        Broker broker = new Broker("broker");
        Session old = broker.login(client("ann"));
        assertEquals(List.of(), broker.certificates.warnings());

        later = Duration.ofDays(9).plusHours(1);
        assertTrue(old.ended().isEmpty());
        assertWarns(broker.certificates, "'CN=ann'");
        broker.login(client("renewed"));
        assertFalse(broker.certificates.isCaOrClientExpiring());

        later = later.plusMinutes(2);
        assertTrue(old.ended().isEmpty());
        assertTrue(broker.certificates.isCaOrClientExpiring());
        later = Duration.ofDays(11);
        assertWarns(broker.certificates, "expired at");
        later = Duration.ofDays(12);
        assertEquals(List.of(), broker.certificates.warnings());
    }

    private static void assertWarns(Certificates certificates, String text) {
        List<String> warnings = certificates.warnings();
        assertTrue(warnings.size() == 1 && warnings.getFirst().contains(text), warnings::toString);
    }

    private static void assertRefused(String reason, Executable attempt) {
        Exception refusal = assertThrows(Exception.class, attempt);
        assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal::toString);
    }

    private KeyFile file(String name) {
        return KeyFile.read(openssl.folder().resolve(name), "");
    }

    private SSLContext client(String name) {
        return TlsContexts.of(
                Optional.of(file(name + ".pem").identity(file(name + ".key"))),
                TlsContexts.trust(file("ca.pem").certificates()));
    }

    /** The TLS and the logins of one broker. */
    private final class Broker {
        final Certificates certificates;
        private final BrokerLogins logins;

        Broker(String name, String... more) {
            Map<String, String> values = new HashMap<>(Map.of(
                    "tls-certificate-file",
                    name + ".pem",
                    "tls-key-file",
                    name + ".key",
                    "tls-ca-file",
                    "trusted.pem"));
            for (String setting : more) {
                values.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
            }
            values.replaceAll((key, value) -> key.endsWith("-file") ? openssl.path(value) : value);
            Settings settings = new Settings(values);
            certificates = new Certificates(settings, clock);
            logins = new BrokerLogins(
                    settings,
                    new Users(Map.of(), () -> ClusterImage.EMPTY),
                    certificates::peer,
                    () -> true,
                    new Audit(Optional.empty(), clock),
                    clock);
        }

        SSLEngine accept() {
            SSLEngine engine = certificates.tls().acceptClient();
            engine.setWantClientAuth(true);
            return engine;
        }

        Link replicateWith(Broker other) throws SSLException {
            return new Link(
                    other.certificates.tls().connectToBroker(),
                    certificates.tls().acceptBroker());
        }

        Link calledBy(Broker other) throws SSLException {
            return Link.ofGrpc(other.certificates.tls().brokers().createSSLEngine(HOST, 1), accept());
        }

        Session login(SSLContext client) throws SSLException {
            return session(new Link(client.createSSLEngine(HOST, 1), accept()));
        }

        Session session(Link link) {
            return logins.byCertificate(link.server.getSession(), "127.0.0.1:1").orElseThrow();
        }
    }
}
