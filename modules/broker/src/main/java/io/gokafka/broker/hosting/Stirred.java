package io.gokafka.broker.hosting;

import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The partitions in which something has happened since somebody looked last: so nobody has to look at all of them. A commit costs no more than
 * to read a flag.
 *
 * <p>Threading: safe for use by several threads.
 */
final class Stirred {
    private final Queue<Mark> marks = new ConcurrentLinkedQueue<>();

    private final class Mark implements ReplicaListener {
        private final PartitionKey key;
        private volatile boolean isSet;

        Mark(PartitionKey key) {
            this.key = key;
        }

        private void set() {
            if (!isSet) {
                isSet = true;
                marks.add(this);
            }
        }

        @Override
        public void onRole(Role role) {
            set();
        }

        @Override
        public void onCommit(long commitIndex, long highWatermark) {
            set();
        }

        @Override
        public void onSnapshot(Snapshot snapshot) {
            set();
        }

        @Override
        public void onFailure(Throwable fault) {
            set();
        }
    }

    /** What notes that something happens in a partition. That it is opened counts, too. */
    ReplicaListener of(PartitionKey key) {
        Mark mark = new Mark(key);
        mark.set();
        return mark;
    }

    /** Those partitions; what happens in them from now on is told by the next call. */
    Set<PartitionKey> take() {
        Set<PartitionKey> taken = new HashSet<>();
        for (@Nullable Mark mark = marks.poll(); mark != null; mark = marks.poll()) {
            mark.isSet = false;
            taken.add(mark.key);
        }
        return taken;
    }
}
