package io.gokafka.cli.command.brokers;

import com.beust.jcommander.Parameter;
import io.gokafka.api.BrokerId;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.DescribeThrottles;
import io.gokafka.cli.command.shared.BrokerIds;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[ID]",
        summary = "show or change the throttle for copying partitions to new replicas",
        examples = "gokafka brokers throttle --rate 100MiB",
        details = """
                Without ID, [the rates](docs/operations/balancing.md#throttles) apply to every broker that has no
                override.
                """)
public final class BrokersThrottleCommand extends ClientCommand {
    private static final long DEFAULT_RATE = 32 << 20;

    @Parameter(
            names = "--rate",
            order = 1,
            placeholder = "RATE",
            description =
                    "Send and receive limit in bytes per second, such as 100MiB; 'unlimited'; or 'default' to remove the override")
    private @Nullable String rate;

    @Parameter(names = "--send", order = 2, placeholder = "RATE", description = "Set only the send rate")
    private @Nullable String send;

    @Parameter(names = "--receive", order = 3, placeholder = "RATE", description = "Set only the receive rate")
    private @Nullable String receive;

    @Override
    public ExitCode run(Invocation invocation) {
        Optional<BrokerId> broker =
                Optional.ofNullable(invocation.plain().next()).map(BrokerIds::named);
        invocation.plain().end();
        if (rate != null && (send != null || receive != null)) {
            throw CliException.usage("--rate sets both rates; use --send and --receive to set them separately");
        }
        OptionalLong sendRate = rate == null ? parse("--send", send) : parse("--rate", rate);
        OptionalLong receiveRate = rate == null ? parse("--receive", receive) : sendRate;
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            if (sendRate.isPresent() || receiveRate.isPresent()) {
                client.brokers().throttle(broker, sendRate, receiveRate);
            } else if (broker.isPresent()
                    && client.brokers().list().stream()
                            .noneMatch(each -> each.id().equals(broker.get()))) {
                throw CliException.failed("broker '" + broker.get() + "' does not exist; see 'gokafka brokers list'");
            }
            DescribeThrottles.Result rates = client.brokers().throttles();
            List<Optional<BrokerId>> rows = broker.isPresent() ? List.of(broker) : rows(rates);
            output.show(invocation.out(), () -> table(rates, rows), () -> json(rates, rows));
        }
        return ExitCode.OK;
    }

    private static OptionalLong parse(String flag, @Nullable String text) {
        try {
            return switch (text) {
                case null -> OptionalLong.empty();
                case "default" -> OptionalLong.of(AlterThrottle.REMOVE);
                case "unlimited" -> OptionalLong.of(Long.MAX_VALUE);
                default -> OptionalLong.of(positive(Quantities.bytes(text.replaceFirst("/s$", ""), DEFAULT_RATE)));
            };
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw CliException.usage(flag + ": " + e.getMessage() + "; 'unlimited' and 'default' are also accepted");
        }
    }

    /** Rejects 0, which people use for "no limit" as often as for "stop". */
    private static long positive(long bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("the rate must be at least 1 byte per second, not " + bytes);
        }
        return bytes;
    }

    /** The cluster, followed by the brokers that have their own rates. */
    private static List<Optional<BrokerId>> rows(DescribeThrottles.Result rates) {
        return Stream.concat(
                        Stream.of(Optional.<BrokerId>empty()),
                        rates.throttles().stream()
                                .flatMap(each -> each.broker().stream())
                                .sorted()
                                .map(Optional::of))
                .toList();
    }

    private static Table table(DescribeThrottles.Result rates, List<Optional<BrokerId>> rows) {
        Table table = Table.of("BROKER", "SEND", "RECEIVE", "SOURCE");
        for (Optional<BrokerId> row : rows) {
            table.row(
                    row.map(BrokerId::value).orElse("(default)"),
                    text(rates.send(row)),
                    text(rates.receive(row)),
                    source(rates, row));
        }
        return table;
    }

    private record ThrottleJson(@Nullable BrokerId broker, long send, long receive, String source) {}

    private static List<ThrottleJson> json(DescribeThrottles.Result rates, List<Optional<BrokerId>> rows) {
        return rows.stream()
                .map(row -> new ThrottleJson(row.orElse(null), rates.send(row), rates.receive(row), source(rates, row)))
                .toList();
    }

    private static String source(DescribeThrottles.Result rates, Optional<BrokerId> broker) {
        if (broker.isPresent() && rates.throttles().contains(rates.setFor(broker))) {
            return "broker";
        }
        if (rates.throttles().contains(rates.setFor(Optional.empty()))) {
            return "cluster";
        }
        return "move-rate";
    }

    private static String text(long rate) {
        if (rate == Long.MAX_VALUE) {
            return "unlimited";
        }
        return Quantities.bytesText(rate).replaceFirst("[0-9]$", "$0B") + "/s";
    }
}
