package io.gokafka.broker.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.AddressLimit;
import io.gokafka.api.access.Logins;
import io.gokafka.api.access.Quotas;
import io.gokafka.api.access.Rights;
import io.gokafka.api.access.SaslExchange;
import io.gokafka.api.access.Security;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.security.Session;
import io.gokafka.common.port.PortLimits;
import io.gokafka.common.thread.CryptoThreads;
import io.gokafka.common.tls.GuardedTls;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP port with {@code security=required}. The header {@code Authorization} begins with the user's name. */
@Timeout(60)
@Tag("slow")
class HttpsTest {
    private static final List<KeyManager> KEYS = new ArrayList<>();

    private final TestStatus status = new TestStatus();
    private final List<AutoCloseable> toClose = new ArrayList<>();
    private final BlockingQueue<String> refusals = new LinkedBlockingQueue<>();
    private volatile Runnable whenCheckingCertificate = () -> {};
    private volatile Optional<String> certificateEnded = Optional.empty();
    private volatile Optional<String> endedAtLogin = Optional.empty();
    private HostPort address = TestStatus.ANY_PORT;

    @BeforeAll
    static void makeCertificate(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("own.p12");
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        command.addAll(List.of("-genkeypair -alias own -keyalg EC -dname CN=own -storepass secret".split(" ")));
        command.addAll(List.of("-keystore", file.toString()));
        assertEquals(0, new ProcessBuilder(command).start().waitFor());
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(file.toFile(), "secret".toCharArray()), "secret".toCharArray());
        KEYS.addAll(List.of(keys.getKeyManagers()));
        new HttpsTest().loadTls();
    }

    /** On a busy machine, a JVM's first handshake can take longer than the port allows. */
    private void loadTls() throws Exception {
        SSLContext context = context(KEYS);
        try (ServerSocket server =
                        context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client =
                        context.getSocketFactory().createSocket(server.getInetAddress(), server.getLocalPort());
                Socket accepted = server.accept()) {
            FutureTask<Integer> read =
                    new FutureTask<>(() -> accepted.getInputStream().read());
            Thread.startVirtualThread(read);
            client.getOutputStream().write(1);
            assertEquals(1, read.get());
        }
    }

    @BeforeEach
    void start() throws GeneralSecurityException {
        SSLContext context = context(KEYS);
        status.security = new Security(
                SecurityMode.REQUIRED,
                Optional.of(new GuardedTls(context, context)),
                Optional.of(new NamedLogins()),
                Rights.ALL,
                Quotas.NONE,
                AddressLimit.NONE);
        HttpServer server = TestStatus.serve(TestStatus.ANY_PORT, status, status.security);
        toClose.add(server);
        address = server.boundAddress();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : toClose) {
            each.close();
        }
    }

    @Test
    void onePortServesPlainAndTlsAndOnlyTlsAsksForAPassword() throws Exception {
        assertEquals("ok\n", RawHttp.body(RawHttp.get(address, "/health/live")));
        assertEquals("ok\n", RawHttp.body(RawHttp.ask(connect(List.of()), RawHttp.request("GET /health/live"))));

        String plain = RawHttp.get(address, "/echo", "Authorization: admin");
        assertTrue(plain.startsWith("HTTP/1.1 401") && !plain.contains("WWW-Authenticate"), plain);
        assertTrue(RawHttp.ask(connect(List.of()), RawHttp.request("GET /echo")).contains("WWW-Authenticate: Basic"));
        assertFalse(RawHttp.ask(connect(List.of()), RawHttp.request("GET /echo", "X-Requested-With: fetch"))
                .contains("WWW-Authenticate"));
    }

    @Test
    void largestTokenAndLargestBodyPassAgainAndAgain() throws Exception {
        Socket socket = connect(List.of());
        String body = "line\n".repeat(HttpLimits.MAX_BODY_BYTES / 5);
        String head = RawHttp.request(
                "POST /echo",
                "Authorization: admin " + "t".repeat(PortLimits.TOKEN_BYTES),
                "Content-Length: " + body.length());
        for (int i = 0; i < 3; i++) {
            assertEquals(body, RawHttp.body(RawHttp.ask(socket, head + body)));
        }
    }

    @Test
    void openConnectionEndsWithItsLogin() throws Exception {
        Socket socket = connect(KEYS);
        assertTrue(RawHttp.ask(socket, RawHttp.request("GET /echo")).contains("User: CN=own"));

        endedAtLogin = Optional.of("the certificate is revoked");

        String answer = RawHttp.ask(socket, RawHttp.request("GET /echo"));
        assertTrue(answer.startsWith("HTTP/1.1 401") && answer.contains("revoked"), answer);
        assertEquals(-1, socket.getInputStream().read());
    }

    @Test
    void idleConnectionIsClosedWhenItsCertificateEnds() throws Exception {
        Socket socket = connect(KEYS);
        assertTrue(RawHttp.ask(socket, RawHttp.request("GET /echo")).contains("User: CN=own"));

        certificateEnded = Optional.of("the certificate has expired");

        assertEquals(-1, socket.getInputStream().read());
    }

    @Test
    void bootstrapUsesTlsWithoutMatchingTheHostName() throws Exception {
        assertEquals(
                Optional.of(List.of(HostPort.parse("[::1]:9092"), HostPort.parse("[::1]:9091"))),
                HttpBootstrap.ask(address, "grpc", status.security.tls()));
    }

    @Test
    void handshakeMayArriveInSmallPieces() throws Exception {
        Socket dripping = new Socket(address.host(), address.port()) {
            @Override
            public OutputStream getOutputStream() throws IOException {
                return new FilterOutputStream(super.getOutputStream()) {
                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        for (int sent = 0; sent < length; sent += 8) {
                            out.write(bytes, offset + sent, Math.min(8, length - sent));
                            // The server reads the piece while it answers a probe.
                            var _ = RawHttp.get(address, "/health/live");
                        }
                    }
                };
            }
        };
        toClose.add(dripping);
        dripping.setTcpNoDelay(true);
        Socket socket = context(List.of()).getSocketFactory().createSocket(dripping, "test", address.port(), true);

        assertEquals("ok\n", RawHttp.body(RawHttp.ask(socket, RawHttp.request("GET /health/live"))));
    }

    @Test
    void handshakeRunsOnTheThreadsForHandshakesAndHoldsNoProbeUp() throws Exception {
        BlockingQueue<Thread> checking = new LinkedBlockingQueue<>();
        Semaphore mayGoOn = new Semaphore(0);
        whenCheckingCertificate = () -> {
            checking.add(Thread.currentThread());
            mayGoOn.acquireUninterruptibly();
        };
        try {
            connect(KEYS).startHandshake();

            assertTrue(checking.take().getName().startsWith("client-handshakes"));
            assertEquals("ok\n", RawHttp.body(RawHttp.get(address, "/health/live")));
        } finally {
            mayGoOn.release();
        }
    }

    @Test
    void waitForTheBrokersThreadsIsNotTakenFromTheClientsTime() throws Exception {
        int mostThreads = 4;
        Semaphore mayGoOn = new Semaphore(0);
        FutureTask<String> answer;
        try {
            for (int i = 0; i < mostThreads; i++) {
                CryptoThreads.CLIENT_HANDSHAKES.execute(mayGoOn::acquireUninterruptibly);
            }
            Socket waiting = connect(List.of());
            answer = new FutureTask<>(() -> RawHttp.ask(waiting, RawHttp.request("GET /health/live")));
            Thread.startVirtualThread(answer);
            try (Socket silent = new Socket(address.host(), address.port())) {
                assertEquals(-1, silent.getInputStream().read(), "a younger connection has reached its deadline");
            }
        } finally {
            mayGoOn.release(mostThreads);
        }

        assertEquals("ok\n", RawHttp.body(answer.get()));
    }

    @Test
    void failedHandshakeIsLogged() throws Exception {
        var _ = RawHttp.exchange(address, new byte[] {22, 3, 1, 0, 4, 1, 0, 0, 0});

        assertTrue(refusals.take().startsWith("the TLS handshake failed"));
    }

    @Test
    void renegotiationEndsTheConnection() throws Exception {
        SSLSocket socket = connect(List.of());
        socket.setEnabledProtocols(new String[] {"TLSv1.2"});
        assertEquals("ok\n", RawHttp.body(RawHttp.ask(socket, RawHttp.request("GET /health/live"))));

        assertThrows(IOException.class, () -> {
            socket.startHandshake();
            if (RawHttp.ask(socket, RawHttp.request("GET /health/live")).isEmpty()) {
                throw new IOException("closed");
            }
        });
    }

    @Test
    void parserDoesNotCollectThousandsOfHeaders() throws Exception {
        String answer = RawHttp.ask(connect(List.of()), "GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(1000));

        assertTrue(answer.startsWith("HTTP/1.1 431"), answer);
    }

    @Test
    void userWithSlowBodiesLeavesMemoryToAnother() throws Exception {
        String length = "Content-Length: " + HttpLimits.MAX_BODY_BYTES;
        String beginning = RawHttp.request("POST /echo", "Authorization: greedy", length) + "x".repeat(40_000);
        BlockingQueue<String> answers = new LinkedBlockingQueue<>();
        for (int i = 0; i <= HttpLimits.BODIES_BYTES / HttpLimits.MAX_BODY_BYTES / 2; i++) {
            Socket slow = connect(List.of());
            slow.getOutputStream().write(beginning.getBytes(US_ASCII));
            Thread.startVirtualThread(() -> {
                try {
                    answers.add(RawHttp.ask(slow, ""));
                } catch (IOException e) {
                    answers.add(e.toString());
                }
            });
        }
        assertTrue(answers.take().startsWith("HTTP/1.1 429"));

        String whole = RawHttp.request("POST /echo", "Authorization: admin", length);
        assertTrue(RawHttp.ask(connect(List.of()), whole + "x".repeat(HttpLimits.MAX_BODY_BYTES))
                .startsWith("HTTP/1.1 200"));
    }

    private SSLSocket connect(List<KeyManager> keys) throws IOException, GeneralSecurityException {
        Socket plain = RawHttp.connect(address);
        plain.setTcpNoDelay(true);
        toClose.add(plain);
        return (SSLSocket) context(keys).getSocketFactory().createSocket(plain, "test", address.port(), true);
    }

    private SSLContext context(List<KeyManager> keys) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.toArray(KeyManager[]::new), new TrustManager[] {new TrustInAll()}, null);
        return context;
    }

    private final class TrustInAll implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {
            whenCheckingCertificate.run();
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    private record OfCertificate(String user, Supplier<Optional<String>> end) implements Session {
        @Override
        public boolean isByCertificate() {
            return true;
        }

        @Override
        public Optional<String> ended() {
            return end.get();
        }
    }

    private final class NamedLogins implements Logins {
        @Override
        public List<String> mechanisms(boolean encrypted) {
            return List.of();
        }

        @Override
        public SaslExchange sasl(String mechanism, String remote) {
            throw new UnsupportedOperationException("HTTP has no SASL");
        }

        @Override
        public Session byHeader(String authorization, String remote) {
            return () -> authorization.split(" ")[0];
        }

        @Override
        public Optional<Session> byCertificate(SSLSession tls, String remote) {
            try {
                Optional<String> atLogin = endedAtLogin;
                return Optional.of(
                        new OfCertificate(tls.getPeerPrincipal().getName(), () -> atLogin.or(() -> certificateEnded)));
            } catch (SSLPeerUnverifiedException _) {
                return Optional.empty();
            }
        }

        @Override
        public void logRejection(String remote, String why) {
            refusals.add(why);
        }
    }
}
