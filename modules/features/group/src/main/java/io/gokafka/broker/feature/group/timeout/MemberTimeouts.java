package io.gokafka.broker.feature.group.timeout;

import io.gokafka.broker.text.Printable;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.LongAdder;

/**
 * Logs and counts the members that a broker's coordinators remove after a timeout. All lines share one format, so that the broker's log can
 * summarize a flood of them by group.
 *
 * <p>Threading: thread-safe.
 */
public final class MemberTimeouts {
    private static final System.Logger LOG = System.getLogger(MemberTimeouts.class.getName());

    private final LongAdder count = new LongAdder();

    /**
     * Records the removal of one member.
     *
     * @param cause what the member failed to do, such as {@code "sent no heartbeat"}
     */
    public void removed(String group, String member, String cause) {
        count.increment();
        LOG.log(
                Level.INFO,
                "Group {0}: removed member {1}, which {2} in time",
                Printable.text(group),
                Printable.text(member),
                cause);
    }

    /** The number of members removed since the broker started. */
    public long count() {
        return count.sum();
    }
}
