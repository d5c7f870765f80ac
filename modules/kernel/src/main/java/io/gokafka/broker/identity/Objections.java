package io.gokafka.broker.identity;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.broker.identity.Applicant.Answer;
import io.gokafka.broker.identity.Applicant.Member;
import io.gokafka.broker.identity.Applicant.Successor;
import io.gokafka.broker.identity.Objection.Kind;
import java.util.List;
import java.util.stream.Collectors;

/** The words of each {@link Objection}. */
final class Objections {
    private static final int MAX_NAMED = 5;

    private Objections() {}

    static Objection recovered(Member self, HostPort recovered) {
        return new Objection(
                Kind.RECOVERED,
                "this broker is fenced: its cluster was recovered by 'gokafka storage recover', and now runs at "
                        + recovered + ". To join that cluster, " + rejoin(self) + " with --join-addr " + recovered
                        + ". If this broker was named by --survivor, run the same 'gokafka storage recover' here instead");
    }

    static Objection fenced(Member self) {
        return new Objection(
                Kind.FENCED,
                "data directory " + self.path()
                        + " is fenced: the cluster has replaced it by another directory with the same broker id."
                        + " Probably the broker has run without its volume. Keep that other directory, which has the newer"
                        + " records. While the other brokers work, " + rejoin(self)
                        + ". Do that for one broker at a time, and run the others on their newer directories meanwhile");
    }

    static Objection secondCluster(Member self, Answer other) {
        return new Objection(
                Kind.SECOND_CLUSTER,
                "data directory " + self.path() + " belongs to the new cluster " + self.clusterId()
                        + ", but the older cluster " + other.clusterId() + " at " + other.address() + " has its member "
                        + self.id()
                        + " at this address. Probably the broker was started without its volume. 'gokafka storage dump' reads"
                        + " what clients have written here. Then mount the volume. If the volume is lost, "
                        + rejoin(self) + " with --join-addr " + other.address());
    }

    static Objection copy(Member self, HostPort original) {
        return new Objection(
                Kind.SECOND_PROCESS,
                "broker '" + self.id() + "' runs already at " + original + ", so data directory " + self.path()
                        + " is a copy. " + fork(self)
                        + ". To move the broker, stop the broker first, and copy its directory again");
    }

    static Objection oldDisk(Member self, BrokerId witness) {
        return new Objection(
                Kind.OLD_DISK,
                "data directory " + self.path() + " went back in time: broker '" + witness
                        + "' has seen a later state of it. Probably the directory is a backup or a snapshot, which lacks"
                        + " acknowledged records. Start the broker on its latest directory. If that is lost, "
                        + rejoin(self) + ". " + fork(self)
                        + ". If most brokers have only old directories, accept the loss by " + admit(self));
    }

    static Objection lastCopy(Member self, BrokerId other) {
        return new Objection(
                Kind.LAST_COPY,
                "broker '" + other + "' serves clients from a disk that went back in time, so data directory "
                        + self.path()
                        + " may have the last copy of acknowledged records. 'gokafka storage dump' reads those records. To"
                        + " follow the cluster, run 'gokafka storage rejoin " + self.path()
                        + " --keep-only-replicas', which sets the data aside, and start the broker");
    }

    static Objection oldDiskRuns(BrokerId other) {
        return new Objection(
                Kind.WAIT,
                "broker '" + other + "' runs on a disk that went back in time, and must not vote: stop that broker");
    }

    static Objection nobodyAnswers(Member self) {
        return new Objection(
                Kind.WAIT,
                "broker '" + self.id() + "' had another raft address, and no member answers, so data directory "
                        + self.path()
                        + " may be a copy. " + fork(self)
                        + ". Only if all brokers have moved for good, name their new addresses by raft-peers");
    }

    static Objection nameTaken(BrokerId id, HostPort address) {
        return new Objection(
                Kind.SECOND_PROCESS,
                "broker id '" + id + "' belongs to the cluster already, and that broker runs at " + address
                        + ". Use another id, or stop that broker");
    }

    static Objection stillConnected(BrokerId id) {
        return new Objection(Kind.WAIT, "another process is still connected to the cluster as broker '" + id + "'");
    }

    static Objection mayBeRestarting(BrokerId id) {
        return new Objection(
                Kind.WAIT,
                "broker '" + id + "' had another address, and is replaced when it has been absent for "
                        + AdmissionRules.ABSENCE.toSeconds() + " s");
    }

    static Objection diskIsNeeded(Successor successor) {
        List<TopicPartition> needing = successor.needing();
        String names = needing.stream().limit(MAX_NAMED).map(String::valueOf).collect(Collectors.joining(", "));
        return new Objection(
                Kind.WAIT,
                "broker '" + successor.id() + "' has an empty data directory, but without its old directory there is no"
                        + " majority for " + names + (needing.size() > MAX_NAMED ? " and more" : "")
                        + ". Probably a volume is not mounted: start this broker and the other missing brokers on their old"
                        + " directories. If those are lost, "
                        + (successor.canRecover()
                                ? "run: gokafka topics recover "
                                        + needing.getFirst().topic()
                                : "this consensus cannot recover the partitions: delete their topics, or start this broker under a new id"));
    }

    private static String rejoin(Member self) {
        return "run 'gokafka storage rejoin " + self.path() + "', which sets the data aside, and start the broker";
    }

    private static String fork(Member self) {
        return "To run copies as a cluster of their own, see 'gokafka storage fork " + self.path() + "'";
    }

    private static String admit(Member self) {
        return "--set admit-disk=" + self.disk().tokenFor(self.process());
    }
}
