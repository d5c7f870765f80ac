package io.gokafka.cli.command.shared;

import com.beust.jcommander.Parameter;
import io.gokafka.api.HostPort;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.Metadata;
import io.gokafka.cli.args.Plain;
import io.gokafka.cli.args.Values;
import io.gokafka.cli.error.CliException;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Selects a topic and partition, by flags or as {@code [BOOTSTRAP] TOPIC [PARTITION]}. */
public final class TargetOptions {
    @Parameter(
            names = "--topic",
            order = 1,
            placeholder = "NAME",
            description = "Topic name, as an alternative to the positional argument")
    private @Nullable String topicFlag;

    @Parameter(
            names = "--partition",
            order = 2,
            placeholder = "N",
            description = "Partition number, from 0 (default: by key hash for produce, all for consume)")
    private @Nullable Integer partitionFlag;

    /**
     * Where to write or read.
     *
     * @param topic a valid name
     * @param partition the partition, if one was specified
     * @param hint a note about an argument that may have been misinterpreted, and how to write it instead
     */
    public record Target(String topic, OptionalInt partition, Optional<String> hint) {}

    /**
     * Consumes the positional arguments that it needs. The first is an address if it looks like one and no flag gives another. A number
     * after the topic is the partition, unless a flag gave the topic.
     */
    public Target resolve(ConnectionOptions connection, Plain plain) {
        Optional<String> address = plain.peek().filter(word -> !connection.isBootstrapSet() && isAddress(word));
        address.ifPresent(_ -> connection.bootstrap(plain.required("BOOTSTRAP")));
        if (topicFlag != null) {
            return new Target(
                    checkedTopic(topicFlag),
                    partitionByFlag(),
                    address.map(word -> "'" + word + "' was interpreted as a broker address; to write it as a record,"
                            + " pass the address with --bootstrap-server"));
        }
        checkNoAddress(plain);
        String topic = checkedTopic(plain.required("TOPIC"));
        Optional<String> number = plain.peek().filter(next -> partitionFlag == null && next.matches("[0-9]+"));
        if (number.isEmpty()) {
            return new Target(topic, partitionByFlag(), Optional.empty());
        }
        return new Target(
                topic,
                OptionalInt.of(Values.partition(plain.required("PARTITION"))),
                number.map(
                        word -> "'" + word + "' was interpreted as the partition; to write it as a record, run gokafka"
                                + " produce --topic " + topic + " " + word));
    }

    /** Excludes a time or ratio such as 12:30, which nobody means as a broker address. */
    private static boolean isAddress(String word) {
        return ConnectionOptions.areAddresses(word) && !word.matches("[0-9]+:[0-9]+");
    }

    /** A mistyped address must not become a topic name. */
    private static void checkNoAddress(Plain plain) {
        String first = plain.peek().orElse("");
        if (first.contains("://")) {
            try {
                HostPort.parse(first);
            } catch (IllegalArgumentException e) {
                throw CliException.usage(String.valueOf(e.getMessage()));
            }
        }
        if (plain.left() > 1 && first.matches("localhost|[0-9]+(\\.[0-9]+){3}")) {
            throw CliException.usage("'" + first + "' looks like an address without a port; use " + first
                    + ":9092, or --topic " + first + " if it is a topic");
        }
    }

    /** The message for a missing partition, which lists the existing ones. */
    public static String noPartition(Metadata.Topic topic, int partition) {
        int count = topic.partitions().size();
        return "partition " + partition + " does not exist; topic '" + topic.name() + "' has "
                + (count == 1 ? "only partition 0" : "partitions 0 to " + (count - 1));
    }

    /** Validates a topic name locally, so that an impossible name needs no request. */
    public static String checkedTopic(String name) {
        TopicNames.problem(name).ifPresent(problem -> {
            throw CliException.usage(problem);
        });
        return name;
    }

    private OptionalInt partitionByFlag() {
        return partitionFlag == null ? OptionalInt.empty() : OptionalInt.of(Values.partition(partitionFlag.toString()));
    }
}
