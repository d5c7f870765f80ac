package io.gokafka.broker.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.InternalCall;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.peer.PeerRequest;
import java.io.DataInput;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

final class InternalCallsTest {
    private static final PeerRequest.Codec<Integer> NUMBER =
            new PeerRequest.Codec<>((number, out) -> out.writeInt(number), DataInput::readInt);
    private static final PeerRequest<Integer, Integer> TWICE = new PeerRequest<>("test.twice", NUMBER, NUMBER);
    private static final PeerRequest<Integer, Integer> NEXT = new PeerRequest<>("test.next", NUMBER, NUMBER);

    private final BrokerWorld world = new BrokerWorld();
    private final RequestRouter router = new RequestRouter(() -> false);

    InternalCallsTest() {
        router.addBlocking(TWICE, (number, _) -> 2 * number);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void onlyEarlyRequestsAreAnsweredBeforeTheBrokerServes() throws InterruptedException {
        router.addEarly(NEXT, (number, _) -> number + 1);
        assertEquals(8, NEXT.ask(7, this::send));
        assertFails(ErrorCode.UNAVAILABLE, () -> TWICE.ask(7, this::send));

        open();
        assertEquals(8, NEXT.ask(7, this::send));
        assertEquals(14, TWICE.ask(7, this::send));
    }

    @Test
    void aNameIsUnsupportedOnlyAfterAllFeaturesAreInstalled() {
        assertFails(ErrorCode.UNAVAILABLE, () -> NEXT.ask(7, this::send));
        open();
        assertFails(ErrorCode.UNSUPPORTED, () -> NEXT.ask(7, this::send));
    }

    @Test
    void aNameHasOneHandler() {
        assertThrows(IllegalStateException.class, () -> router.addEarly(TWICE, (number, _) -> number));
    }

    @Test
    void theSenderGetsTheHandlersRefusal() {
        router.addBlocking(NEXT, (_, _) -> {
            throw new RequestException(ErrorCode.NO_LEADER, "not now");
        });
        open();
        assertFails(ErrorCode.NO_LEADER, () -> NEXT.ask(7, this::send));
    }

    @Test
    void theRoutersChecksComeFirst() {
        router.checkFirst((_, _) -> {
            throw new RequestException(ErrorCode.CLUSTER_MISMATCH, "left out");
        });
        open();
        assertFails(ErrorCode.CLUSTER_MISMATCH, () -> TWICE.ask(7, this::send));
    }

    @Test
    void tooFewAndTooManyBytesAreRefused() {
        open();
        for (byte[] data : new byte[][] {new byte[3], new byte[5]}) {
            assertFails(ErrorCode.INVALID_REQUEST, () -> send(new InternalCall(TWICE.name(), data)));
            assertFails(ErrorCode.INTERNAL, () -> TWICE.ask(7, _ -> new InternalCall.Result(data)));
        }
    }

    private void open() {
        router.open(world.kernel.failures());
    }

    private InternalCall.Result send(InternalCall call) throws InterruptedException {
        return world.kernel.caller().committed(router.submit(call, RequestContext.LOCAL));
    }

    private static void assertFails(ErrorCode code, Executable call) {
        assertEquals(code, assertThrows(RequestException.class, call).code());
    }
}
