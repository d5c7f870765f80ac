package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.consensus.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two brokers whose connections pass through a relay with a low bandwidth. */
@Timeout(90)
class SlowLinkTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");
    private static final int BYTES_PER_SECOND = 250_000;

    private static final class Sink extends Protocol {
        private final CompletableFuture<Integer> length = new CompletableFuture<>();

        @Override
        public Object up(Message message) {
            length.complete(message.getLength());
            return message;
        }

        @Override
        public void up(MessageBatch batch) {
            batch.forEach(this::up);
        }
    }

    @Test
    void messageThatTakesTwiceTheFailureTimeoutKeepsTheLinkUp() throws Exception {
        HostPort bindOfA = TestCluster.freeAddress();
        HostPort bindOfB = TestCluster.freeAddress();
        JGroupsSettings settings = JGroupsSettings.of(Settings.defaults());
        try (ServerSocket toA = relay(bindOfA);
                ServerSocket toB = relay(bindOfB)) {
            Map<BrokerId, HostPort> peers = Map.of(
                    A, new HostPort("127.0.0.1", toA.getLocalPort()), B, new HostPort("127.0.0.1", toB.getLocalPort()));
            try (MainChannel a = MainChannel.open("test", A, bindOfA, peers, settings);
                    MainChannel b = MainChannel.open("test", B, bindOfB, peers, settings)) {
                Await.until(
                        "both see each other",
                        () -> a.reachable().size() == 2 && b.reachable().size() == 2);
                Sink ofA = new Sink();
                Sink ofB = new Sink();
                a.fork("group", new SubView(A, List.of(A, B)), ofA);
                b.fork("group", new SubView(B, List.of(A, B)), ofB);
                List<Set<BrokerId>> views = new CopyOnWriteArrayList<>();
                b.onReachableChange(views::add);

                ofA.down(new BytesMessage(ofB.getAddress(), new byte[4 * BYTES_PER_SECOND])
                        .setFlag(Message.Flag.NO_RELIABILITY, Message.Flag.NO_FC));

                assertEquals(4 * BYTES_PER_SECOND, Await.result(ofB.length));
                assertTrue(views.stream().allMatch(view -> view.contains(A)), views::toString);
            }
        }
    }

    private static ServerSocket relay(HostPort target) throws IOException {
        ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(() -> {
            while (!server.isClosed()) {
                try {
                    connect(server.accept(), target);
                } catch (IOException _) {
                    // The test is over, or the broker does not listen yet and its peer will try again.
                }
            }
        });
        return server;
    }

    private static void connect(Socket caller, HostPort target) throws IOException {
        try {
            Socket called = new Socket(target.host(), target.port());
            Thread.startVirtualThread(() -> copy(caller, called));
            Thread.startVirtualThread(() -> copy(called, caller));
        } catch (IOException e) {
            caller.close();
            throw e;
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            byte[] buffer = new byte[16 << 10];
            for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
                to.getOutputStream().write(buffer, 0, count);
                LockSupport.parkNanos(count * 1_000_000_000L / BYTES_PER_SECOND); // the time on the wire
            }
        } catch (IOException _) {
            // Either end has closed.
        }
    }
}
