package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.raft.replica.ElectionRate;
import io.gokafka.tck.consensus.TestCluster;
import java.util.List;
import java.util.Set;
import org.jgroups.EmptyMessage;
import org.jgroups.JChannel;
import org.jgroups.PhysicalAddress;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.Test;

/** What a sending thread keeps, and when it rests. */
class PeerBundlerTest {
    @Test
    void addressesThatAreNotAskedAnyMoreKeepNoBufferAndNoThread() throws Exception {
        QuietTcp tcp = BrokerStack.transport(TestCluster.freeAddress(), JGroupsSettings.of(Settings.defaults()));
        PeerBundler bundler = (PeerBundler) tcp.getBundler();
        try (JChannel channel = new JChannel(tcp)) {
            channel.connect("test");
            List<PhysicalAddress> asked = List.of(nobody(), nobody(), nobody());
            for (PhysicalAddress address : asked) {
                tcp.down(new EmptyMessage(address));
            }
            assertEquals(Set.copyOf(asked), bundler.destinations());
            tcp.retainAsked(Set.of(asked.getFirst()));
            assertEquals(Set.of(asked.getFirst()), bundler.destinations());
        }
    }

    @Test
    void aThreadRestsAfterSmallPacketsOnlyWhileManyGroupsElect() {
        PeerBundler bundler = new PeerBundler(_ -> true);
        long now = System.nanoTime();
        assertEquals(0, bundler.pauseAfter(0, now));
        for (int i = 0; i < ElectionRate.MANY; i++) {
            bundler.electionRate().count(now);
        }
        assertEquals(PeerBundler.PAUSE_NANOS, bundler.pauseAfter(0, now));
        assertEquals(0, bundler.pauseAfter(PeerBundler.LARGE_BYTES, now));
    }

    private static PhysicalAddress nobody() throws Exception {
        HostPort address = TestCluster.freeAddress();
        return new IpAddress(address.host(), address.port());
    }
}
