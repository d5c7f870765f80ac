package io.gokafka.transport.grpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.common.port.PortLimits;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The rule of all ports, at a gRPC port with TLS. */
@Timeout(60)
@Tag("slow")
final class GuardedGrpcPortTest {
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(US_ASCII);
    private static final Metadata.Result NOTHING =
            new Metadata.Result("c", List.of(), Optional.empty(), List.of(), List.of(), Map.of());
    private static final List<SSLContext> TLS = new ArrayList<>();

    private final SecuredWorld world = new SecuredWorld(TLS.getFirst());

    @BeforeAll
    static void makeCertificate(@TempDir Path folder) throws Exception {
        TLS.add(SecuredWorld.newContext(folder));
    }

    @BeforeEach
    void answer() {
        world.broker.answers(NOTHING);
    }

    @AfterEach
    void close() throws IOException {
        world.close();
    }

    @Test
    void strangersAndAUserWithAllPlacesKeepNoAdministratorOut() throws IOException {
        for (int i = 0; i < 3; i++) {
            world.stranger("TLSv1.3").getOutputStream().write(PREFACE);
        }
        assertServed(world.client("nobody"), topics(1));
        assertServed(world.client("nobody"), topics(1));
        assertRefused(
                world.client("nobody"),
                topics(1),
                ErrorCode.OVERLOADED,
                "grpc-addr has reached its limit of 2 connections");
        assertServed(world.client("admin"), topics(1));
    }

    @Test
    void renegotiationCostsTheConnection() throws IOException {
        SSLSocket stranger = world.stranger("TLSv1.2");
        assertClosedAfter(stranger, stranger::startHandshake);
    }

    @Test
    void floodOfKeyUpdatesCostsTheConnection() throws IOException {
        SSLSocket stranger = world.stranger("TLSv1.3");
        assertClosedAfter(stranger, () -> {
            for (int i = 0; i < 500; i++) {
                stranger.startHandshake();
            }
        });
    }

    @Test
    void floodOfStreamsCostsTheConnection() throws IOException {
        assertFloodEnds(RawHttp2::call);
    }

    @Test
    void floodOfResetsCostsTheConnection() throws IOException {
        byte[] cancel = {0, 0, 0, 8};
        assertFloodEnds((flood, stream) -> {
            flood.call(stream);
            flood.send(RawHttp2.RST_STREAM, 0, stream, cancel);
        });
    }

    @Test
    void floodOfPingsCostsTheConnection() throws IOException {
        assertFloodEnds((flood, _) -> flood.send(RawHttp2.PING, 0, 0, new byte[8]));
    }

    @Test
    void floodOfContinuationsCostsTheConnection() throws IOException {
        // Ten frames pass Netty's limit of 120 KiB for headers. At 128 KiB the port stops reading from a stranger,
        // and a frame that straddles both limits would leave the connection to the deadline of the login.
        for (int bytes : List.of(0, 12_500)) {
            assertFloodEnds((flood, stream) ->
                    flood.send(stream == 1 ? RawHttp2.HEADERS : RawHttp2.CONTINUATION, 0, 1, new byte[bytes]));
        }
    }

    private interface Frames {
        void send(RawHttp2 connection, int stream) throws IOException;
    }

    private void assertFloodEnds(Frames frames) throws IOException {
        RawHttp2 flood = RawHttp2.greet(world.stranger("TLSv1.3"));
        Thread.startVirtualThread(() -> {
            try {
                for (int stream = 1; stream < 20_000; stream += 2) {
                    frames.send(flood, stream);
                }
            } catch (IOException _) {
                // The reader sees the end, too.
            }
        });
        try {
            flood.socket().getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            assertFalse(e instanceof SocketTimeoutException, "the connection is still open");
        }
        assertServed(world.client("admin"), topics(1));
    }

    @Test
    void largestTokenPassesAndALargerOneIsToldTheLimit() {
        assertServed(world.client("x".repeat(PortLimits.TOKEN_BYTES)), topics(1));
        assertRefused(
                world.client("x".repeat(1 << 20)),
                topics(1),
                ErrorCode.UNAUTHENTICATED,
                "maximum token size is 65536 bytes");
    }

    @Test
    void largeFirstRequestWaitsForItsSlowLogin() {
        world.loginsMayEnd = new CompletableFuture<Boolean>().completeOnTimeout(true, 500, TimeUnit.MILLISECONDS);
        assertServed(world.client("admin"), new Metadata(List.of("t".repeat(1 << 20)), false, false));
        assertEquals(List.of(), world.refusals);
    }

    @Test
    void connectionCannotGuessWithoutEnd() {
        ClientTransport guesser = world.client("wrong");
        for (int i = 0; i <= 64; i++) {
            assertThrows(CompletionException.class, () -> ask(guesser, topics(1)));
        }
        Await.until("the connection is closed", () -> world.refusals.toString().contains("more than 64 calls"));
    }

    @Test
    void userWithoutRightsMaySendFewerPartsAndBytes() {
        ClientTransport nobody = world.client("nobody");
        assertServed(nobody, topics(PortLimits.PARTS_WITHOUT_PERMISSIONS));
        Metadata many = topics(PortLimits.PARTS_WITHOUT_PERMISSIONS + 1);
        assertRefused(nobody, many, ErrorCode.INVALID_REQUEST, "more than 10000");
        Metadata large = new Metadata(List.of("t".repeat(PortLimits.REQUEST_BYTES_WITHOUT_PERMISSIONS)), false, false);
        assertRefused(nobody, large, ErrorCode.INVALID_REQUEST, "4194304 bytes");
        ClientTransport admin = world.client("admin");
        assertServed(admin, topics(50_000));
        assertServed(admin, large);
    }

    private static Metadata topics(int count) {
        return new Metadata(Collections.nCopies(count, "t"), false, false);
    }

    private Object ask(ClientTransport client, Request<?> request) {
        return client.broker(world.transport.boundAddress())
                .submit(request, new RequestContext("test", ""))
                .join();
    }

    private void assertServed(ClientTransport client, Request<?> request) {
        assertEquals(NOTHING, ask(client, request));
    }

    private void assertRefused(ClientTransport client, Request<?> request, ErrorCode code, String words) {
        RequestException refusal = assertInstanceOf(
                RequestException.class,
                assertThrows(CompletionException.class, () -> ask(client, request))
                        .getCause());
        assertEquals(code, refusal.code(), refusal::getMessage);
        assertTrue(refusal.failure().message().contains(words), refusal::getMessage);
    }

    private interface Misuse {
        void run() throws IOException;
    }

    /** The socket's time-out comes before the deadline of a login. */
    private static void assertClosedAfter(SSLSocket socket, Misuse misuse) {
        try {
            socket.getOutputStream().write(PREFACE);
            misuse.run();
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            assertFalse(e instanceof SocketTimeoutException, "the connection is still open");
        }
    }
}
