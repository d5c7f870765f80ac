package io.gokafka.search;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.builtin.GroupTransport;
import io.gokafka.raft.builtin.RaftReplica;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.rules.GroupView;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Drives a real {@link RaftReplica}. */
final class DrivenBuiltin extends DrivenReplica implements GroupTransport {
    private final RaftReplica replica;
    private final BuiltinTimers timers = new BuiltinTimers();
    private final Map<BrokerId, Object> incarnations = new TreeMap<>();
    private final Map<BrokerId, Payload> unanswered = new HashMap<>();
    private List<BrokerId> shown = List.of();
    private Optional<BrokerId> leader = Optional.empty();

    DrivenBuiltin(int number, Scenario scenario, Disk disk, CatchUpBudget catchUp) {
        super(number, scenario, disk);
        reachable.forEach(this::peerRestarted);
        replica = new RaftReplica(options(timers, BuiltinTimers.VOTE_TIMEOUT, catchUp), this, () -> {});
        timers.passLongWait();
        run();
    }

    @Override
    RaftReplica replica() {
        return replica;
    }

    @Override
    long term() {
        return replica.term();
    }

    @Override
    boolean leads() {
        return replica.leads();
    }

    @Override
    void receive(BrokerId from, Payload payload, boolean losesLeader) {
        BuiltinPayload message = (BuiltinPayload) payload;
        if (losesLeader && leader.filter(known -> !known.equals(from)).isPresent()) {
            loseLeader();
        }
        if (message.header() instanceof RaftMessage.VoteResponse response) {
            RaftMessage request = new RaftMessage.VoteRequest(response.asked(), response.kind());
            unanswered.remove(from, new BuiltinPayload(request, ByteBuffer.allocate(0)));
        }
        replica.received(from, message.header(), Entry.copy(message.entries()));
    }

    @Override
    void peerRestarted(BrokerId peer) {
        incarnations.put(peer, new Object());
    }

    @Override
    void organize() {
        loseLeader();
        replica.peersChanged(view(), replica::startElection);
    }

    /** The replica reaches nobody for a moment. */
    private void loseLeader() {
        replica.peersChanged(view(), replica::majorityLost);
        run();
        sent.clear();
    }

    /** Ends the open round. The repeated requests to silent voters are lost: {@link Event#REPEAT} and {@link Event#DELAY} stand for them. */
    @Override
    void timeOutVote() {
        Map<BrokerId, Payload> asked = Map.copyOf(unanswered);
        do {
            timers.timeOutVote();
            run();
        } while (sent.removeIf(each -> each.message().equals(asked.get(each.to()))));
    }

    @Override
    void timeOutAppends() {
        timers.timeOutAppends();
    }

    @Override
    void showView() {
        replica.peersChanged(view(), () -> {});
    }

    private Map<BrokerId, Object> view() {
        Map<BrokerId, Object> view = new LinkedHashMap<>();
        for (BrokerId member : GroupView.members(shown, self, reachable::contains)) {
            view.put(member, Objects.requireNonNull(incarnations.get(member)));
        }
        return view;
    }

    /** Only the timeout of an open round wakes the group. */
    @Override
    boolean awaitsVotes() {
        timers.timeOutVote();
        return !work.isEmpty();
    }

    @Override
    long engineFingerprint() {
        return Fingerprint.of(replica, leader);
    }

    @Override
    public void send(BrokerId to, RaftMessage header, byte[] payload, int offset, int length) {
        BuiltinPayload message = new BuiltinPayload(header, Entry.copy(ByteBuffer.wrap(payload, offset, length)));
        if (header instanceof RaftMessage.VoteRequest) {
            unanswered.put(to, message);
        }
        send(to, message, message.isOnDisk(to, store));
    }

    @Override
    public Collection<BrokerId> reachable() {
        return reachable;
    }

    @Override
    public void replicas(List<BrokerId> replicas) {
        shown = replicas;
        work.add(this::showView);
    }

    @Override
    public void leaderIs(Optional<BrokerId> known) {
        leader = known;
    }
}
