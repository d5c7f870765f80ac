package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.consensus.TestCluster;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A peer that neither reads nor answers, as a host without power: the send buffers fill, and no connection is closed. */
@Timeout(60)
class FullSocketTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");
    private static final BrokerId C = new BrokerId("c");

    private final Map<BrokerId, HostPort> peers =
            Map.of(A, TestCluster.freeAddress(), B, TestCluster.freeAddress(), C, TestCluster.freeAddress());
    private final Set<Address> stuckSenders = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> readsAgain = new CompletableFuture<>();

    @Test
    void theOtherBrokersDropThatPeerAndKeepEachOther() throws Exception {
        try (MainChannel a = open(A);
                MainChannel b = open(B);
                MainChannel c = open(C)) {
            Await.until(
                    "all reach each other",
                    () -> Stream.of(a, b, c).allMatch(each -> each.reachable().size() == 3));
            List<Set<BrokerId>> views = new CopyOnWriteArrayList<>();
            a.onReachableChange(views::add);
            b.onReachableChange(views::add);
            try {
                fork(c, C);
                fill(fork(a, A));
                fill(fork(b, B));
                Await.until("c reads nothing", () -> stuckSenders.size() == 2);
                c.isolate(true);

                Await.until(
                        "c is dropped",
                        () -> !a.reachable().contains(C) && !b.reachable().contains(C));
            } finally {
                readsAgain.complete(null);
                c.isolate(false);
            }
            Await.until(
                    "c is back",
                    () -> a.reachable().contains(C) && b.reachable().contains(C));
            assertTrue(views.stream().allMatch(view -> view.containsAll(Set.of(A, B))), views::toString);
        }
    }

    private static void fill(SubView group) {
        byte[] payload = new byte[512 << 10];
        for (int i = 0; i < 64; i++) {
            group.down(new BytesMessage(group.addressOf(C).orElseThrow(), payload)
                    .setFlag(Message.Flag.NO_RELIABILITY, Message.Flag.NO_FC));
        }
    }

    /** The group holds the thread that reads from the sender's socket. */
    private SubView fork(MainChannel channel, BrokerId self) throws Exception {
        SubView group = new SubView(self, List.of(A, B, C));
        channel.fork("group", group, new Protocol() {
            @Override
            public @Nullable Object up(Message message) {
                stuckSenders.add(message.getSrc());
                readsAgain.join();
                return null;
            }
        });
        return group;
    }

    private MainChannel open(BrokerId broker) throws Exception {
        return MainChannel.open(
                "test",
                broker,
                Objects.requireNonNull(peers.get(broker)),
                peers,
                JGroupsSettings.of(Settings.defaults()));
    }
}
