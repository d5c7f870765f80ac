package io.gokafka.transport.kafka.cluster;

import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.AlterTopicConfig.Operation;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.transport.kafka.api.Answers;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.KafkaErrors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Settings of topics that only tune Kafka's own way to keep a log. The cluster keeps them when all of its brokers know them, and refuses them
 * before; then they are left out, as a tool that copies topics must not lose the others with them.
 */
final class TuningSettings {
    private static final Pattern NUMBER = Pattern.compile("-?\\d+");
    private static final Pattern FLAG = Pattern.compile("true|false");
    private static final Pattern ANY = Pattern.compile(".*");

    private static final Map<String, Pattern> VALUES = Map.ofEntries(
            Map.entry("errors.deadletterqueue.group.enable", FLAG),
            Map.entry("file.delete.delay.ms", NUMBER),
            Map.entry("flush.messages", NUMBER),
            Map.entry("flush.ms", NUMBER),
            Map.entry("follower.replication.throttled.replicas", ANY),
            Map.entry("index.interval.bytes", NUMBER),
            Map.entry("leader.replication.throttled.replicas", ANY),
            Map.entry("local.retention.bytes", NUMBER),
            Map.entry("local.retention.ms", NUMBER),
            Map.entry("message.downconversion.enable", FLAG),
            Map.entry("message.format.version", ANY),
            Map.entry("message.timestamp.difference.max.ms", Pattern.compile(Long.toString(Long.MAX_VALUE))),
            Map.entry("preallocate", FLAG),
            Map.entry("remote.copy.lag.bytes", NUMBER),
            Map.entry("remote.copy.lag.ms", NUMBER),
            Map.entry("remote.log.copy.disable", FLAG),
            Map.entry("remote.log.delete.on.disable", FLAG),
            Map.entry("remote.storage.enable", Pattern.compile("false")),
            Map.entry("segment.index.bytes", NUMBER),
            Map.entry("segment.jitter.ms", NUMBER));

    /** What is in force where a topic is set to more. */
    private static final Map<String, Long> MOST = Map.of("max.message.bytes", 32L << 20, "segment.bytes", 1L << 30);

    private TuningSettings() {}

    /** Creates a topic; without these settings, if the cluster does not keep them yet. */
    static CompletableFuture<CreateTopic.Result> create(Requests requests, CreateTopic request, Call call) {
        Map<String, String> kept = new HashMap<>();
        request.configs().forEach((name, value) -> kept(name, value).ifPresent(text -> kept.put(name, text)));
        return submit(
                requests,
                request,
                new CreateTopic(
                        request.name(),
                        request.partitions(),
                        request.replicationFactor(),
                        kept,
                        request.validateOnly(),
                        request.assignments()),
                call);
    }

    /** Changes a topic's settings, in the same way. */
    static CompletableFuture<AlterTopicConfig.Result> alter(Requests requests, AlterTopicConfig request, Call call) {
        List<Change> kept = request.changes().stream()
                .flatMap(change -> kept(change).stream())
                .toList();
        return submit(
                requests,
                request,
                new AlterTopicConfig(request.topic(), kept, request.replace(), request.validateOnly()),
                call);
    }

    private static <R extends Response> CompletableFuture<R> submit(
            Requests requests, Request<R> request, Request<R> without, Call call) {
        CompletableFuture<R> answer = Answers.attempt(() -> requests.submit(request, call.context()));
        if (without.equals(request)) {
            return answer;
        }
        // Not on the thread that completes it, since handing over a request may block.
        return answer.exceptionallyComposeAsync(
                fault -> KafkaErrors.failure(fault).code() == ErrorCode.INVALID_CONFIG
                        ? requests.submit(without, call.context())
                        : CompletableFuture.failedFuture(fault),
                Thread::startVirtualThread);
    }

    private static Optional<Change> kept(Change change) {
        return change.operation() == Operation.DELETE
                ? Optional.of(change)
                : kept(change.name(), change.value().orElse(""))
                        .map(value -> new Change(change.name(), change.operation(), Optional.of(value)));
    }

    /** What every version of the cluster keeps of a setting, if anything. */
    private static Optional<String> kept(String name, String value) {
        String plain = value.strip();
        Pattern tuning = VALUES.get(name);
        if (tuning != null) {
            return Optional.of(value).filter(_ -> !tuning.matcher(plain).matches());
        }
        Long most = MOST.get(name);
        return Optional.of(most != null && isMore(plain, most) ? Long.toString(most) : value);
    }

    private static boolean isMore(String number, long most) {
        try {
            long value = Long.parseLong(number);
            return value > most && value <= Integer.MAX_VALUE;
        } catch (NumberFormatException _) {
            return false; // the cluster says what is wrong with it
        }
    }
}
