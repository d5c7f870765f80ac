package io.gokafka.distribution.queues;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws the features of a queue. */
final class Features {
    /** Each is drawn by a coin. Their steps run in this order. */
    private static final List<Feature> INDEPENDENT = List.of(
            new Transactions(),
            new Delay(),
            new SchemaIds(),
            new Compaction(),
            new Retention(),
            new AddedPartitions(),
            new Recreation());

    /** One of these is drawn. */
    private static final List<List<Feature>> DEAD_JOBS = List.of(
            List.of(new NoDeadLetters()),
            List.of(new DeadLetters(false)),
            List.of(new DeadLetters(true)),
            List.of(new DeadLetters(false), LetterTopic.COMPACTED),
            List.of(new DeadLetters(true), LetterTopic.COMPACTED),
            List.of(new DeadLetters(false), LetterTopic.WITH_SCHEMA_IDS),
            List.of(new DeadLetters(true), LetterTopic.WITH_SCHEMA_IDS));

    private Features() {}

    static List<Feature> draw(RandomGenerator random) {
        List<Feature> drawn = new ArrayList<>(DEAD_JOBS.get(random.nextInt(DEAD_JOBS.size())));
        INDEPENDENT.stream().filter(_ -> random.nextBoolean()).forEach(drawn::add);
        return drawn;
    }

    static Set<Feature> all() {
        return Stream.concat(INDEPENDENT.stream(), DEAD_JOBS.stream().flatMap(List::stream))
                .collect(Collectors.toSet());
    }
}
