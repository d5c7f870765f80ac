package io.gokafka.cli.command.topics;

import io.gokafka.api.TopicPartition;
import io.gokafka.cli.args.Plain;
import io.gokafka.cli.args.Values;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.error.CliException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** Argument parsing that the topic commands share. */
final class TopicOptions {
    private TopicOptions() {}

    /** The only positional argument, as a topic name. */
    static String name(Invocation invocation) {
        String name = invocation.plain().last("NAME");
        return TargetOptions.checkedTopic(name);
    }

    /**
     * All positional arguments, as one or more topic names. An address or small number after a name is more likely the value of a forgotten
     * flag.
     */
    static List<String> names(Invocation invocation) {
        Plain plain = invocation.plain();
        SequencedSet<String> names = new LinkedHashSet<>(List.of(plain.required("NAME")));
        while (!names.getFirst().contains(":")
                && plain.peek()
                        .filter(word -> !word.matches("0|[1-9]\\d{0,3}|.*[:=].*"))
                        .isPresent()) {
            names.add(plain.required("NAME"));
        }
        plain.end();
        return names.stream().map(TargetOptions::checkedTopic).toList();
    }

    /** The topic from the only positional argument, with the partition from a flag. */
    static TopicPartition partition(Invocation invocation, @Nullable Integer partition) {
        String name = name(invocation);
        if (partition == null) {
            throw CliException.usage("--partition is required; partitions are numbered from 0");
        }
        return new TopicPartition(name, Values.partition(partition.toString()));
    }
}
