package io.gokafka.broker.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag("slow")
class HttpServerTest {
    private final TestStatus status = new TestStatus();
    private HttpServer server = TestStatus.serve(TestStatus.ANY_PORT, status, Security.OFF);
    private final HostPort address = server.boundAddress();
    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        server.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void liveIsAlwaysOk() throws IOException {
        status.readiness = new Readiness.NotReady("starting");

        String answer = RawHttp.get(address, "/health/live");

        assertEquals("HTTP/1.1 200 OK", RawHttp.status(answer));
        assertEquals("ok\n", RawHttp.body(answer));
    }

    @Test
    void readyTellsTheReasonWhenItIsNot() throws IOException {
        assertEquals("HTTP/1.1 200 OK", RawHttp.status(RawHttp.get(address, "/health/ready")));

        status.readiness = new Readiness.NotReady("the cluster's metadata has no leader");
        String answer = RawHttp.get(address, "/health/ready");

        assertEquals("HTTP/1.1 503 Service Unavailable", RawHttp.status(answer));
        assertEquals("the cluster's metadata has no leader\n", RawHttp.body(answer));
    }

    @Test
    void inSyncRefusesAnUnknownTolerance() throws IOException {
        assertEquals("ok\n", RawHttp.body(RawHttp.get(address, "/health/in-sync?tolerate=full-majority")));
        for (String value : List.of("all", "%zz")) {
            assertEquals(
                    "HTTP/1.1 400 Bad Request",
                    RawHttp.status(RawHttp.get(address, "/health/in-sync?tolerate=" + value)));
        }
    }

    @Test
    void clusterIsJson() throws IOException {
        String answer = RawHttp.get(address, "/cluster");

        assertTrue(answer.contains("Content-Type: application/json; charset=utf-8"), answer);
        assertEquals("""
            {"clusterId":"c-1","self":"node2","metadataLeader":null,"brokers":[\
            {"id":"node1","number":1,"alive":false,"endpoints":{"grpc":"[::1]:9091","http":"h:8080"}},\
            {"id":"node2","number":2,"alive":true,"endpoints":{"grpc":"[::1]:9092","http":"h:8080"}}],\
            "topics":[{"name":"t","partitions":[\
            {"partition":0,"leader":"node2","term":7,"replicas":["node1","node2"],\
            "missing":{"node1":"it is being opened"},"highWatermark":42}]}]}
            """, RawHttp.body(answer));
    }

    @Test
    void clusterAsTextIsTheAddressesOfATransportWithTheLivingFirst() throws IOException {
        String lines = "node2 [::1]:9092\nnode1 [::1]:9091\n";

        assertEquals(lines, RawHttp.body(RawHttp.get(address, "/cluster", "Accept: text/plain")));
        assertEquals(lines, RawHttp.body(RawHttp.get(address, "/cluster?format=text")));
        assertEquals(
                "node2 h:8080\nnode1 h:8080\n",
                RawHttp.body(RawHttp.get(address, "/cluster?format=text&transport=http")));
        assertEquals("", RawHttp.body(RawHttp.get(address, "/cluster?format=text&transport=none")));
    }

    @Test
    void otherPathsAndMethodsAreRefused() throws IOException {
        assertEquals("HTTP/1.1 404 Not Found", RawHttp.status(RawHttp.get(address, "/")));
        assertEquals("HTTP/1.1 404 Not Found", RawHttp.status(RawHttp.get(address, "/health/livelier")));
        String answer = RawHttp.exchange(
                address, "POST /cluster HTTP/1.1\r\nHost: test\r\nConnection: close\r\nContent-Length: 2\r\n\r\n{}");
        assertEquals("HTTP/1.1 405 Method Not Allowed", RawHttp.status(answer));
        assertTrue(answer.contains("Allow: GET, HEAD"), answer);
    }

    @Test
    void everyErrorIsPlainText() throws IOException {
        for (String request : List.of(
                "GET /none HTTP/1.1\r\n\r\n",
                "GET /none HTTP/1.0\r\nAccept: text/html\r\n\r\n",
                "GET / HTTP/1.1\r\nHost: test\r\nAccept: text/html\r\nContent-Length: x\r\n\r\n",
                "GET / HTTP/7.0\r\n\r\n",
                "GET none HTTP/1.1\r\n\r\n",
                "GET /a<script>b HTTP/1.1\r\n\r\n",
                "DELETE /cluster HTTP/1.1\r\n\r\n",
                "GET / HTTP/1.1\r\nX: " + "x".repeat(HttpLimits.MAX_HEAD_BYTES),
                "GET /\r\n\r\n",
                "hello\r\n\r\n")) {
            String answer = RawHttp.exchange(address, request);

            assertTrue(answer.matches("(?s)HTTP/1.1 4[0-9]{2} [^<]+"), answer);
            assertTrue(answer.contains("Content-Type: text/plain; charset=utf-8\r\n"), answer);
            assertFalse(answer.toLowerCase(Locale.ROOT).contains("jetty"), answer);
        }
    }

    @Test
    void charactersThatNoAddressMayHaveDoNotMatterInAQuery() throws IOException {
        assertEquals("HTTP/1.1 200 OK", RawHttp.status(RawHttp.get(address, "/cluster?x=<script>")));
        assertEquals("HTTP/1.1 200 OK", RawHttp.status(RawHttp.get(address, "http://" + address + "/health/live?%")));
    }

    @Test
    void headHasNoBody() throws IOException {
        String answer = RawHttp.exchange(address, "HEAD /cluster HTTP/1.1\r\nHost: test\r\nConnection: close\r\n\r\n");

        assertEquals("HTTP/1.1 200 OK", RawHttp.status(answer));
        assertEquals("", RawHttp.body(answer));
    }

    @Test
    void garbageCostsThePeerItsConnectionAndNothingElse() throws IOException {
        byte[] garbage = new byte[100_000];
        new Random(1).nextBytes(garbage);

        assertFalse(RawHttp.exchange(address, garbage).contains(" 200 "));
        assertFalse(
                RawHttp.exchange(address, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").contains(" 200 "));
        assertFalse(RawHttp.exchange(address, "GET http://[ HTTP/1.1\r\n\r\n").contains(" 200 "));

        assertAlive();
    }

    @Test
    void giantRequestLinesHeadersAndBodiesAreCutOff() throws IOException {
        String giant = "x".repeat(4 << 20);

        assertFalse(RawHttp.exchange(address, "GET /" + giant).contains(" 200 "));
        assertFalse(RawHttp.get(address, "/cluster", "X-Giant: " + giant).contains(" 200 "));
        assertFalse(RawHttp.get(address, "/cluster", "X-A: 1\r\n".repeat(1000) + "X-B: 1")
                .contains(" 200 "));
        RawHttp.exchange(address, "POST /cluster HTTP/1.1\r\nHost: t\r\nContent-Length: 9000000000\r\n\r\n" + giant);

        assertAlive();
    }

    @Test
    void slowRequestIsCutOffWithoutHarmToOthers() throws IOException {
        try (Socket slow = RawHttp.connect(address)) {
            slow.getOutputStream().write("GET /cluster HTTP/1.1\r\nX-".getBytes(StandardCharsets.US_ASCII));

            assertAlive();
            long start = System.nanoTime();
            assertEquals(-1, slow.getInputStream().read());
            assertTrue(Duration.ofNanos(System.nanoTime() - start).toSeconds() < 15);
        }
    }

    @Test
    void silentConnectionsMakeRoomForACheckOfHealth() throws IOException {
        for (int i = 0;
                i < HttpLimits.ofPort(HttpLimits.SETTING, HttpProfile.TOOLS).strangers() + 50;
                i++) {
            sockets.add(RawHttp.connect(address));
        }
        assertAlive();
        assertEquals(-1, sockets.getFirst().getInputStream().read());
    }

    @Test
    void connectionsAreBoundedAndComeFreeAgainWhileProbesGetIn() throws IOException {
        Semaphore asked = new Semaphore(0);
        Semaphore mayAnswer = new Semaphore(0);
        status.whenAskedForPage = () -> {
            asked.release();
            mayAnswer.acquireUninterruptibly();
        };
        for (int i = 0;
                i < HttpLimits.ofPort(HttpLimits.SETTING, HttpProfile.TOOLS).connections();
                i++) {
            open().getOutputStream().write(RawHttp.request("GET /echo").getBytes(StandardCharsets.US_ASCII));
            asked.acquireUninterruptibly();
        }
        String refusal = RawHttp.get(address, "/cluster");
        assertTrue(refusal.startsWith("HTTP/1.1 429") && refusal.contains("has reached its limit"), refusal);
        assertAlive();

        mayAnswer.release(sockets.size());
        for (Socket each : sockets) {
            String answer = RawHttp.ask(each, "");
            assertEquals("HTTP/1.1 200 OK", RawHttp.status(answer), "who has asked keeps its place");
            if (answer.contains("Connection: close")) {
                each.close();
            }
        }
        while (!RawHttp.get(address, "/cluster").contains(" 200 ")) {
            Thread.onSpinWait();
        }
    }

    @Test
    void connectionsThatStayOpenAfterTheirAnswerKeepNoProbeOut() throws IOException {
        for (int i = 0;
                i < HttpLimits.ofPort(HttpLimits.SETTING, HttpProfile.TOOLS).strangers() + 50;
                i++) {
            assertTrue(RawHttp.ask(open(), RawHttp.request("POST /health/live")).startsWith("HTTP/1.1 405"));
        }
        assertAlive();
    }

    @Test
    void oneConnectionServesManyRequestsAlsoAfterErrors() throws IOException {
        Socket socket = open();
        String lines = "line\n".repeat(1000);
        for (int i = 0; i < 200; i++) {
            assertEquals("ok\n", RawHttp.body(RawHttp.ask(socket, RawHttp.request("GET /health/live"))));
            assertEquals(
                    lines,
                    RawHttp.body(RawHttp.ask(socket, RawHttp.request("POST /echo", "Content-Length: 5000") + lines)));
            assertTrue(RawHttp.ask(socket, RawHttp.request("POST /none", "Content-Length: 2") + "{}")
                    .startsWith("HTTP/1.1 404"));
        }
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws IOException {
        Socket socket = open();
        String two = RawHttp.request("GET /health/live") + RawHttp.request("POST /echo", "Content-Length: 1") + "x";
        socket.getOutputStream().write(two.repeat(200).getBytes(StandardCharsets.US_ASCII));
        for (int i = 0; i < 200; i++) {
            assertEquals("ok\n", RawHttp.body(RawHttp.ask(socket, "")));
            assertEquals("x", RawHttp.body(RawHttp.ask(socket, "")));
        }
    }

    @Test
    void bodyMayComeInChunksAndAfterContinue() throws IOException {
        Socket socket = open();
        String head = RawHttp.request("POST /echo", "Transfer-Encoding: chunked", "Expect: 100-continue");

        assertEquals("HTTP/1.1 100 Continue", RawHttp.status(RawHttp.ask(socket, head)));
        assertEquals(
                "ab\n".repeat(20_000),
                RawHttp.body(RawHttp.ask(socket, "3\r\nab\n\r\n".repeat(20_000) + "0\r\nSum: 1\r\n\r\n")));
        assertEquals("ok\n", RawHttp.body(RawHttp.ask(socket, RawHttp.request("GET /health/live"))));
    }

    @Test
    void refusalsNameTheirLimit() throws IOException {
        String chunked = RawHttp.request("POST /echo", "Transfer-Encoding: chunked");
        String mebibyte = "x".repeat(1 << 20);

        refused(413, "2 MiB", RawHttp.request("POST /echo", "Content-Length: " + (9 << 20)) + mebibyte.repeat(9));
        refused(413, "2 MiB", chunked + ("100000\r\n" + mebibyte + "\r\n").repeat(9) + "0\r\n\r\n");
        refused(413, "2 MiB", RawHttp.request("POST /echo", "Content-Length: 9000000000", "Expect: 100-continue"));
        refused(400, "a percent sign as %25", RawHttp.request("GET http://test/names/100%"));
        refused(400, "not an HTTP/1.1 request", "hello\r\n\r\n");
        refused(400, "malformed chunks", chunked + "zz\r\n");
        refused(431, "81920 bytes", RawHttp.request("GET /?" + "x".repeat(HttpLimits.MAX_HEAD_BYTES)));
        refused(431, "81920 bytes", RawHttp.request("GET /", "X: " + "x".repeat(HttpLimits.MAX_HEAD_BYTES)));
        refused(431, "64 headers", RawHttp.request("GET /health/live", "a:b\r\n".repeat(63) + "a:b"));
    }

    /** The head and the trailers never end, so only a count of lines while they arrive can refuse them. */
    @Test
    void parserDoesNotCollectThousandsOfHeadersOrTrailers() throws IOException {
        String lines = "a:b\r\n".repeat(1000);

        refused(431, "64 headers", "GET / HTTP/1.1\r\n" + lines);
        refused(400, "64 trailers", RawHttp.request("POST /echo", "Transfer-Encoding: chunked") + "0\r\n" + lines);
    }

    @Test
    void slowReadersCannotHoldMoreThanTheBudgetOfAnswers() throws IOException {
        for (int i = 0; i < 2; i++) {
            Socket slow = open();
            slow.getOutputStream().write(RawHttp.request("GET /large").getBytes(StandardCharsets.US_ASCII));
            assertEquals('H', slow.getInputStream().read());
        }
        refused(503, "too many large responses", RawHttp.request("GET /large"));
        assertEquals(24 << 20, RawHttp.body(RawHttp.ask(sockets.getFirst(), "")).length());
    }

    @Test
    void namesInPathsAndQueriesMayHaveAnyCharacter() throws IOException {
        assertEquals(
                "[names, a/b, .., 100%, x;y+z, ü, \\] {a=1 %, b=ü=&, c=}",
                RawHttp.body(
                        RawHttp.get(address, "/names/a%2Fb/%2E%2E/100%25/x;y+z/%C3%BC/%5C?a=1+%&a=2&b=ü=%26&c=&d")));
    }

    @Test
    void pathWithANulOrABadEscapeIsRejectedWithAnExplanation() throws IOException {
        for (String path : List.of("/names/a%00b", "/names/100%", "/names/%zz", "/names/../..")) {
            String response = RawHttp.get(address, path);
            assertEquals("HTTP/1.1 400 Bad Request", RawHttp.status(response), path);
            assertTrue(response.contains("a path must encode a percent sign as %25"), response);
        }
    }

    @Test
    void probesNeedNoHostAndNoCarriageReturns() throws IOException {
        assertEquals("ok\n", RawHttp.body(RawHttp.exchange(address, "GET /health/live HTTP/1.1\r\n\r\n")));
        assertEquals("ok\n", RawHttp.body(RawHttp.exchange(address, "GET /health/ready HTTP/1.0\n\n")));
    }

    @Test
    void unknownHostLearnsNoTopic() throws IOException {
        status.readiness = new Readiness.Ready(List.of("t-0 does not work here"));
        String other = " HTTP/1.1\r\nHost: other-site.example\r\n\r\n";

        assertEquals("ok\nt-0 does not work here\n", RawHttp.body(RawHttp.get(address, "/health/ready")));
        assertEquals("ok\n", RawHttp.body(RawHttp.ask(open(), "GET /health/ready" + other)));
        refused(403, "console-hosts", "GET /cluster" + other);
        refused(403, "console-hosts", "GET /cluster?format=text" + other);
        String ofJoiner = RawHttp.exchange(address, "GET /cluster" + other.replace("1.1", "1.0"));
        assertTrue(ofJoiner.contains("\"grpc\":\"[::1]:9092\"") && ofJoiner.endsWith("\"topics\":[]}\n"), ofJoiner);
    }

    @Test
    void portThatOtherMachinesReachAdmitsProgramsButNotBrowsersUnderAnyName() throws IOException {
        status.readiness = new Readiness.Ready(List.of("t-0 does not work here"));
        KnownHosts hosts =
                KnownHosts.of(new Settings(Map.of("http-addr", "0.0.0.0:8080", "http-advertised-addr", "node1:8080")));
        server.close();
        server = HttpServer.start(TestStatus.ANY_PORT, new StatusHandler(status, Security.OFF, hosts), Security.OFF);

        assertTrue(RawHttp.get(server.boundAddress(), "/cluster").contains("\"name\":\"t\""));
        assertEquals("ok\nt-0 does not work here\n", RawHttp.body(RawHttp.get(server.boundAddress(), "/health/ready")));

        String request = "GET /cluster HTTP/1.1\r\nHost: other-site.example\r\nConnection: close\r\n";
        for (String program : List.of("User-Agent: Prometheus/3.5", "Accept-Language: *\r\nSec-Fetch-Mode: cors")) {
            String response = RawHttp.exchange(server.boundAddress(), request + program + "\r\n\r\n");
            assertTrue(response.startsWith("HTTP/1.1 200"), response);
        }
        for (String browser : List.of(
                "Origin: null",
                "Referer: http://other-site.example/",
                "User-Agent: Mozilla/5.0",
                "User-Agent: node\r\nAccept-Language: *",
                "Accept-Language:",
                "Sec-Fetch-Mode: cors\r\nSec-Fetch-Site: same-origin")) {
            String response = RawHttp.exchange(server.boundAddress(), request + browser + "\r\n\r\n");
            assertTrue(response.startsWith("HTTP/1.1 403") && response.contains("console-hosts"), browser + response);
        }
    }

    @Test
    void sourceThatFailsGivesAnErrorAndNoStack() throws IOException {
        server.close();
        server = TestStatus.serve(
                TestStatus.ANY_PORT,
                new StatusSource() {
                    @Override
                    public Readiness readiness() {
                        throw new IllegalStateException("secret");
                    }

                    @Override
                    public ClusterView cluster() {
                        throw new IllegalStateException("secret");
                    }
                },
                Security.OFF);

        String answer = RawHttp.get(server.boundAddress(), "/cluster");

        assertEquals("HTTP/1.1 500", answer.substring(0, 12));
        assertFalse(answer.contains("secret"), answer);
    }

    @Test
    void portInUseIsToldWithTheAddressAndWhatToDo() {
        String message = String.valueOf(
                assertThrows(ConfigException.class, () -> TestStatus.serve(address, status, Security.OFF))
                        .getMessage());

        assertTrue(message.startsWith("cannot listen on http-addr " + address + ": "), message);
        assertTrue(message.contains("--http-addr"), message);
    }

    @Test
    void hostThatIsUnknownIsTold() {
        HostPort unknown = HostPort.parse("no-such-host.invalid:1");

        assertTrue(String.valueOf(
                        assertThrows(ConfigException.class, () -> TestStatus.serve(unknown, status, Security.OFF))
                                .getMessage())
                .contains("cannot resolve host 'no-such-host.invalid'"));
    }

    @Test
    void addressIsFreeAfterClose() {
        server.close();
        server.close();

        server = TestStatus.serve(address, status, Security.OFF);
        assertEquals(address, server.boundAddress());
    }

    private void assertAlive() throws IOException {
        assertEquals("HTTP/1.1 200 OK", RawHttp.status(RawHttp.get(address, "/health/live")));
    }

    private void refused(int code, String words, String request) throws IOException {
        String answer = RawHttp.ask(open(), request);
        assertTrue(answer.startsWith("HTTP/1.1 " + code) && answer.contains(words), answer);
    }

    private Socket open() throws IOException {
        sockets.add(RawHttp.connect(address));
        return sockets.getLast();
    }
}
