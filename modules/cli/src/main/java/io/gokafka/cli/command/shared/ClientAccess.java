package io.gokafka.cli.command.shared;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.CheckPrefixLimits;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.broker.admin.DeletionRisk;
import io.gokafka.broker.admin.RecordLoss;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.common.text.TerminalText;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the operations shared with the console through a client. A timeout becomes a {@link RequestException}, as it would in a broker. */
public final class ClientAccess implements ClusterAccess {
    private static final Set<ErrorCode> DENIALS =
            Set.of(ErrorCode.TOPIC_DENIED, ErrorCode.GROUP_DENIED, ErrorCode.CLUSTER_DENIED);

    private final GokafkaClient client;
    private final boolean ignoresLimits;
    private final Consumer<RequestException> onDeniedChange;
    private @Nullable Map<TopicPartition, Long> sizes;

    /** The caller closes the client. */
    public ClientAccess(GokafkaClient client) {
        this(client, denial -> {
            throw denial;
        });
    }

    /** For a dry run: {@link #validate} passes a permission error to {@code onDeniedChange}, on the caller's thread. */
    public ClientAccess(GokafkaClient client, Consumer<RequestException> onDeniedChange) {
        this(client, onDeniedChange, false);
    }

    private ClientAccess(GokafkaClient client, Consumer<RequestException> onDeniedChange, boolean ignoresLimits) {
        this.ignoresLimits = ignoresLimits;
        this.client = client;
        this.onDeniedChange = onDeniedChange;
    }

    /** Makes {@link #validate} ignore the current prefix limits, for a caller that changes them first and has checked {@link #limitViolation}. */
    public ClientAccess ignoringLimits() {
        return new ClientAccess(client, onDeniedChange, true);
    }

    /** In a dry run, a missing permission to make the change is only a warning. */
    public static ClientAccess of(GokafkaClient client, Invocation invocation, boolean isDryRun) {
        return isDryRun
                ? new ClientAccess(
                        client,
                        denial -> invocation
                                .err()
                                .println("warning: cannot check the change: "
                                        + TerminalText.printable(String.valueOf(denial.getMessage()))))
                : new ClientAccess(client);
    }

    @Override
    public <R extends Response> Optional<R> validate(Request<R> request) {
        try {
            return Optional.of(ask(request));
        } catch (RequestException e) {
            if (ignoresLimits && CheckPrefixLimits.Violation.isCauseOf(e.failure())) {
                return Optional.empty();
            }
            if (!DENIALS.contains(e.code())) {
                throw e;
            }
            onDeniedChange.accept(e);
            return Optional.empty();
        }
    }

    @Override
    public <R extends Response> R ask(Request<R> request) {
        return inTime(() -> client.ask(request));
    }

    @Override
    public Metadata.Topic topic(String name) {
        return inTime(() -> client.topics().describe(name));
    }

    @Override
    public synchronized OptionalLong bytesOf(TopicPartition partition) {
        if (sizes == null) {
            sizes = readSizes();
        }
        Long bytes = sizes.get(partition);
        return bytes == null ? OptionalLong.empty() : OptionalLong.of(bytes);
    }

    /** Checks whether the topics would fit their prefixes' limits after the changes, before a command creates any of them. */
    public Optional<CheckPrefixLimits.Violation> limitViolation(
            List<AlterPrefixLimits> changes, List<CheckPrefixLimits.Topic> topics) {
        return topics.isEmpty()
                ? Optional.empty()
                : client.ask(new CheckPrefixLimits(changes, topics)).violation();
    }

    /** The records that new settings would delete immediately. */
    public RecordLoss lossOf(List<DeletionRisk> risks) {
        return RecordLoss.of(this, risks, InstantSource.system().millis());
    }

    /** Sizes require permission to describe the cluster. */
    private Map<TopicPartition, Long> readSizes() {
        try {
            return client.brokers().list().stream()
                    .filter(BrokerInfo::alive)
                    .flatMap(broker -> client.brokers().logs(broker.id()).logs().stream())
                    .collect(Collectors.toMap(DescribeLogs.Log::partition, DescribeLogs.Log::bytes, Math::max));
        } catch (RequestException | OperationTimeoutException _) {
            return Map.of();
        }
    }

    private static <T> T inTime(Supplier<T> call) {
        try {
            return call.get();
        } catch (OperationTimeoutException e) {
            throw new RequestException(ErrorCode.TIMEOUT, String.valueOf(e.getMessage()));
        }
    }
}
