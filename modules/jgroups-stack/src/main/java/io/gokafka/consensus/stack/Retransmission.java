package io.gokafka.consensus.stack;

import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.stack.Protocol;
import org.jgroups.util.TimeScheduler;

/**
 * JGroups' reliable protocols, with retransmission checks that slow down while the cluster is settled. These protocols carry only
 * membership messages. A send only queues its message ({@link PeerQueue}), so the checks run on the timer's own thread.
 */
final class Retransmission {
    /**
     * Brokers that connect to each other simultaneously lose their first messages, so retransmission must be well within the join timeout.
     */
    private static final int INTERVAL_MS = 100;

    private static final int SETTLED_INTERVAL_MS = 500;

    private final BooleanSupplier isSettled;

    Retransmission(BooleanSupplier isSettled) {
        this.isSettled = isSettled;
    }

    Protocol multicast() {
        return new Multicast().useMcastXmit(false).logDiscardMessages(false).setXmitInterval(INTERVAL_MS);
    }

    Protocol unicast() {
        return new Unicast().setXmitInterval(INTERVAL_MS);
    }

    private final class Multicast extends NAKACK2 {
        Multicast() {
            setId(ClassConfigurator.getProtocolId(NAKACK2.class));
        }

        @Override
        protected void startRetransmitTask() {
            if (xmit_task == null || xmit_task.isDone()) {
                xmit_task = repeat(timer, this::triggerXmit);
            }
        }
    }

    private final class Unicast extends UNICAST3 {
        Unicast() {
            setId(ClassConfigurator.getProtocolId(UNICAST3.class));
        }

        @Override
        public void startRetransmitTask() {
            if (xmit_task == null || xmit_task.isDone()) {
                xmit_task = repeat(timer, this::triggerXmit);
            }
        }
    }

    private Future<?> repeat(TimeScheduler timer, Runnable check) {
        TimeScheduler.Task task = new TimeScheduler.Task() {
            @Override
            public long nextInterval() {
                return isSettled.getAsBoolean() ? SETTLED_INTERVAL_MS : INTERVAL_MS;
            }

            @Override
            public void run() {
                check.run();
            }
        };
        return timer.scheduleWithDynamicInterval(task, false);
    }
}
