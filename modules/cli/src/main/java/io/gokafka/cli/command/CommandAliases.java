package io.gokafka.cli.command;

import io.gokafka.cli.error.CliException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Alternative command names, such as {@code topic ls}, {@code create topic x} or {@code kafka-topics.sh --list}. If another tool's command
 * would behave differently here, the user is told what to type instead.
 */
final class CommandAliases {
    private static final Map<String, String> FIRST_WORDS = table("""
            topics: topic kafka-topics
            groups: group consumer-groups consumer-group kafka-consumer-groups kafka-groups
            transactions: transaction txn txns kafka-transactions
            brokers: broker
            schemas: schema registry subjects
            schedules: schedule
            plugins: plugin
            contexts: context profile
            users: user
            acls: acl
            quotas: quota
            produce: producer console-producer kafka-console-producer -P
            """);

    /** Synonyms for verbs, each with its candidates in order of preference: topics are deleted, but brokers are removed. */
    private static final Map<String, List<String>> SECOND_WORDS = Map.ofEntries(
            Map.entry("ls", List.of("list")),
            Map.entry("rm", List.of("delete", "remove")),
            Map.entry("remove", List.of("delete")),
            Map.entry("delete", List.of("remove")),
            Map.entry("new", List.of("create")),
            Map.entry("add", List.of("create")),
            Map.entry("desc", List.of("describe")),
            Map.entry("show", List.of("describe")),
            Map.entry("info", List.of("describe")),
            Map.entry("config", List.of("settings")),
            Map.entry("configs", List.of("settings")),
            Map.entry("alter-config", List.of("alter")),
            Map.entry("create", List.of("add")),
            Map.entry("purge", List.of("empty")),
            Map.entry("truncate", List.of("empty")),
            Map.entry("seek", List.of("reset")),
            Map.entry("reset-offsets", List.of("reset")),
            Map.entry("trim-prefix", List.of("delete-records")));

    private static final Map<String, String> INSTEAD = table("""
            gokafka consume TOPIC (add --follow to wait for new records): consumer console-consumer \
            kafka-console-consumer -C read tail subscribe
            gokafka produce TOPIC VALUE: send publish write
            gokafka cluster for several brokers on this machine, or gokafka server for one: start run up \
            kafka-server-start
            gokafka brokers list or gokafka topics list: -L info metadata kafka-metadata-quorum
            gokafka status: health
            gokafka topics list, gokafka groups list or gokafka brokers list: list ls
            gokafka topics settings NAME or gokafka topics alter NAME --config KEY=VALUE: configs kafka-configs
            gokafka topics move NAME --partition N --to ID,ID: kafka-reassign-partitions
            gokafka topics elect-leaders: kafka-leader-election
            gokafka topics delete-records NAME --partition N --before-offset OFFSET: kafka-delete-records
            """);

    /** The launcher script picks different JVM options for these commands, so they must be the first word. */
    private static final Set<String> BROKERS = Set.of("cluster", "server", "join");

    /** Switches that may come before the command. */
    private static final Set<String> SWITCHES = Set.of("--debug", "--json", "-J");

    private CommandAliases() {}

    /**
     * Translates an aliased command. Our own commands and unknown ones are returned unchanged.
     *
     * @throws CliException if the user needs a different command
     */
    static List<String> translate(List<String> words) {
        List<String> ours = commandFirst(words);
        ours.replaceAll(word -> word.replaceFirst("^(kafka-[a-z-]+)\\.(sh|bat)$", "$1"));
        ours.set(0, FIRST_WORDS.getOrDefault(ours.getFirst(), ours.getFirst()));
        if (ours.size() > 1 && Commands.under(ours.getFirst()).isEmpty()) {
            swap(ours);
        }
        String instead = INSTEAD.get(ours.getFirst());
        if (instead != null) {
            throw CliException.usage("'" + words.getFirst() + "' is not a gokafka command; use " + instead);
        }
        List<String> within = Commands.under(ours.getFirst());
        if (within.isEmpty() || ours.size() < 2 || within.contains(ours.get(1))) {
            return ours;
        }
        return ours.get(1).startsWith("-") ? withAction(ours, within) : withSecondWord(ours);
    }

    /** Moves leading flags after the command, as in {@code -b ADDRESS topics list}. */
    private static List<String> commandFirst(List<String> words) {
        int flags = 0;
        while (flags < words.size() && words.get(flags).startsWith("-") && !isCommand(words.get(flags))) {
            boolean alone =
                    SWITCHES.contains(words.get(flags)) || words.get(flags).indexOf('=') >= 0;
            flags += alone ? 1 : 2;
        }
        if (flags >= words.size() || !isCommand(words.get(flags)) || BROKERS.contains(words.get(flags))) {
            return new ArrayList<>(words);
        }
        List<String> ours = new ArrayList<>(words.subList(flags, words.size()));
        int nameWords = Commands.under(ours.getFirst()).isEmpty() ? 1 : 2;
        ours.addAll(Math.min(nameWords, ours.size()), words.subList(0, flags));
        return ours;
    }

    private static boolean isCommand(String word) {
        return FIRST_WORDS.containsKey(word)
                || INSTEAD.containsKey(word)
                || FirstWord.of(word).isPresent();
    }

    /** Handles a verb before its noun, as in {@code create topic}. */
    private static void swap(List<String> words) {
        String verb = words.getFirst();
        String noun = FIRST_WORDS.getOrDefault(words.get(1), words.get(1));
        if (subcommand(noun, verb).isPresent()) {
            words.set(0, noun);
            words.set(1, verb);
        }
    }

    /** Handles {@code topic ls}, and {@code topic produce}, which is a top-level command here. */
    private static List<String> withSecondWord(List<String> words) {
        String second = words.get(1);
        if (words.getFirst().equals("topics") && List.of("produce", "consume").contains(second)) {
            return words.subList(1, words.size());
        }
        subcommand(words.getFirst(), second).ifPresent(name -> words.set(1, name));
        return words;
    }

    /** Handles an action given as a flag, as in {@code kafka-topics --bootstrap-server ADDRESS --list}. */
    private static List<String> withAction(List<String> words, List<String> within) {
        Optional<String> action = words.stream()
                .skip(1)
                .filter(word -> word.startsWith("--")
                        && subcommand(words.getFirst(), word.substring(2)).isPresent())
                .findFirst();
        if (action.isEmpty()) {
            throw CliException.usage("'" + words.getFirst() + "' requires a subcommand before its flags: "
                    + String.join(", ", within) + "; see 'gokafka help " + words.getFirst() + "'");
        }
        words.remove(action.get());
        words.add(1, subcommand(words.getFirst(), action.get().substring(2)).orElseThrow());
        if (action.get().equals("--reset-offsets") && !words.contains("--execute") && !words.contains("--dry-run")) {
            words.add(2, "--dry-run"); // Kafka's tool changes nothing without --execute
        }
        return words;
    }

    /** The subcommand that a word stands for. */
    private static Optional<String> subcommand(String group, String word) {
        List<String> within = Commands.under(group);
        return within.contains(word)
                ? Optional.of(word)
                : SECOND_WORDS.getOrDefault(word, List.of()).stream()
                        .filter(within::contains)
                        .findFirst();
    }

    /** Parses lines of the form {@code meaning: alias alias...}. */
    private static Map<String, String> table(String lines) {
        return lines.lines()
                .map(line -> line.split(": ", 2))
                .flatMap(line -> Arrays.stream(line[1].split(" ")).map(word -> Map.entry(word, line[0])))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
