package io.gokafka.harness.check;

import io.gokafka.harness.history.Event;
import io.gokafka.harness.history.Event.Acknowledged;
import io.gokafka.harness.history.Event.Begun;
import io.gokafka.harness.history.Event.CommitFailed;
import io.gokafka.harness.history.Event.Committed;
import io.gokafka.harness.history.Event.CommittedOnly;
import io.gokafka.harness.history.Event.CommittedRead;
import io.gokafka.harness.history.Event.Committing;
import io.gokafka.harness.history.Event.Deleting;
import io.gokafka.harness.history.Event.Disturbance;
import io.gokafka.harness.history.Event.EndTold;
import io.gokafka.harness.history.Event.Ended;
import io.gokafka.harness.history.Event.Ending;
import io.gokafka.harness.history.Event.EpochRaised;
import io.gokafka.harness.history.Event.Failed;
import io.gokafka.harness.history.Event.Fatal;
import io.gokafka.harness.history.Event.Fault;
import io.gokafka.harness.history.Event.Made;
import io.gokafka.harness.history.Event.Positioned;
import io.gokafka.harness.history.Event.Read;
import io.gokafka.harness.history.Event.Resumed;
import io.gokafka.harness.history.Event.Sent;
import io.gokafka.harness.history.Event.StableTold;
import io.gokafka.harness.history.Event.TookOver;
import java.util.Locale;

/** An event in words, without its time and client. */
final class EventWords {
    private EventWords() {}

    static String of(Event event) {
        return switch (event) {
            case Sent e -> "sends " + e.value() + " (" + e.mode() + ", sequence " + e.sequence() + ")";
            case Acknowledged e ->
                "is told that " + e.value() + " is there" + (e.offset() < 0 ? "" : ", at " + e.offset());
            case Failed e ->
                "is told that " + e.value() + (e.known() ? " is not written: " : " may be lost: ") + e.reason();
            case Positioned e -> "begins to read at " + e.offset();
            case EndTold e -> "is told that the log ends at " + e.offset() + since(e.begun());
            case Read e -> "reads " + e.value() + " at " + e.offset();
            case Committing e -> "commits " + e.offset() + " for " + e.group();
            case Committed e -> "is told that " + e.offset() + " is committed" + since(e.begun());
            case CommitFailed e ->
                "is told that " + e.offset() + (e.known() ? " is not committed: " : " may not be committed: ")
                        + e.reason();
            case CommittedRead e -> "is told that " + e.group() + " committed " + e.offset() + since(e.begun());
            case Resumed e -> "goes on at " + e.offset() + " for " + e.group() + since(e.begun());
            case Deleting e -> "deletes the topic " + e.topic();
            case TookOver e -> "takes over the transactional id " + e.id();
            case Begun _ -> "begins a transaction";
            case Ending e -> e.commit() ? "asks to commit" : "asks to abort";
            case Ended e ->
                switch (e.outcome()) {
                    case COMMITTED -> "is told that its transaction is committed";
                    case ABORTED -> "is told that its transaction is aborted";
                    case UNKNOWN -> "is not told how its transaction ended";
                };
            case Made e ->
                "has made " + e.value() + " of what is at " + e.offset() + " in " + e.input() + ", for " + e.group();
            case CommittedOnly _ -> "begins to read what is committed";
            case StableTold e -> "is told that the last stable offset is " + e.stable() + " and the end " + e.end();
            case EpochRaised e -> "goes from " + e.from() + " to " + e.to();
            case Fatal e -> "has a fatal error: " + e.reason();
            case Disturbance e -> e.begins() ? "a fault begins" : "a fault has ended";
            case Fault e -> e.what();
        };
    }

    private static String since(long begun) {
        return String.format(Locale.ROOT, " (asked at %.3f ms)", begun / 1e6);
    }
}
