package io.gokafka.consensus.jgroups;

import io.gokafka.api.LogId;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.consensus.Throttles;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.consensus.jgroups.stack.ChannelConsensus;
import io.gokafka.consensus.jgroups.stack.MainChannel;
import io.gokafka.raft.replica.AnswerTimes;
import io.gokafka.raft.replica.BrokerThrottle;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.GroupLoop;
import io.gokafka.raft.replica.RaftReplica;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** One broker's channel and its groups. Safe for use by several threads. */
final class JGroupsConsensus extends ChannelConsensus {
    private static final Duration HOUSEKEEPING = Duration.ofSeconds(1);
    private static final Duration LEADER_SILENCE = Duration.ofSeconds(20);
    private static final int CHECK_LEADER_EVERY = 10;

    /** More groups than that are looked at less often, so that an idle broker stays idle. */
    private static final int GROUPS_A_ROUND = 2_500;

    /** The other processors serve clients, peers and the disk. Fewer loops let more partitions share a round. */
    private static final int PROCESSORS_A_LOOP = 4;

    private final ConsensusContext context;
    private final JGroupsSettings settings;
    private final ScheduledThreadPoolExecutor timer;
    private final ThreadFactory threads = Thread.ofVirtual().name("consensus").factory();
    private final Executor executor = task -> threads.newThread(task).start();
    private final CatchUpBudget catchUp = new CatchUpBudget(CatchUpBudget.BYTES);
    private final BrokerThrottle throttle;
    private final AnswerTimes answerTimes = new AnswerTimes();
    private final List<GroupLoop> loops = Stream.generate(() -> new GroupLoop(executor, new SharedTimers()))
            .limit(Math.ceilDiv(Runtime.getRuntime().availableProcessors(), PROCESSORS_A_LOOP))
            .toList();
    private final AtomicInteger opened = new AtomicInteger();
    private final Map<LogId, RaftReplica> groups = new ConcurrentHashMap<>();
    private volatile boolean closed;
    private long rounds;

    JGroupsConsensus(ConsensusContext context, JGroupsSettings settings, MainChannel channel) {
        super(channel);
        this.context = context;
        this.settings = settings;
        this.throttle = new BrokerThrottle(context.self(), new SharedTimers());
        timer = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("consensus-timer").factory());
        timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy()); // after close
        var _ = timer.scheduleWithFixedDelay(
                this::housekeep, HOUSEKEEPING.toMillis(), HOUSEKEEPING.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public ReplicaGroup open(GroupSpec spec, ReplicaStore store, ReplicaListener listener) {
        GroupLoop loop = loops.get(Math.floorMod(opened.getAndIncrement(), loops.size()));
        ReplicaOptions env = new ReplicaOptions(
                context.self(),
                spec,
                store,
                listener,
                context.durability(),
                settings.raft(),
                new SharedTimers(),
                loop,
                loop::sync,
                executor,
                catchUp,
                channel.electionRate(),
                throttle,
                answerTimes,
                channel.monitor());
        GroupLink link;
        synchronized (groups) {
            if (closed || groups.containsKey(spec.id())) {
                throw new ConsensusException.Refused(
                        "group " + spec.id()
                                + (closed ? " cannot be opened any more: consensus is closed" : " is open already"),
                        null);
            }
            link = new GroupLink(env, loop::send, () -> groups.remove(spec.id()));
            groups.put(spec.id(), link.replica());
        }
        var _ = channel.joined().thenRun(() -> link.connect(channel));
        return link.replica();
    }

    @Override
    public boolean throttle(Throttles throttles) {
        throttle.set(throttles);
        return true;
    }

    private void housekeep() {
        boolean checkLeader = ++rounds % CHECK_LEADER_EVERY == 0;
        if (!checkLeader && rounds % (1 + groups.size() / GROUPS_A_ROUND) != 0) {
            return;
        }
        groups.values().forEach(g -> g.housekeep(checkLeader, LEADER_SILENCE));
    }

    @Override
    public void close() {
        closed = true;
        List.copyOf(groups.values()).forEach(RaftReplica::close);
        loops.forEach(GroupLoop::sendAll);
        channel.close();
        timer.shutdownNow();
    }

    private final class SharedTimers implements Timers {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public long wallMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public void after(Duration delay, Runnable task) {
            var _ = timer.schedule(task, TimerSlack.delay(nanos(), delay.toNanos()), TimeUnit.NANOSECONDS);
        }
    }
}
