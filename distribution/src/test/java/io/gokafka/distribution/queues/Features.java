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

    /** @param ofTiering draws tiering, which a compacted topic cannot have */
    static List<Feature> draw(RandomGenerator random, RandomGenerator ofTiering, RandomGenerator ofScheduling) {
        List<Feature> drawn = new ArrayList<>(DEAD_JOBS.get(random.nextInt(DEAD_JOBS.size())));
        INDEPENDENT.stream().filter(_ -> random.nextBoolean()).forEach(drawn::add);
        if (ofTiering.nextInt(4) > 0 && !drawn.contains(new Compaction())) {
            drawn.addFirst(new Tiering());
        }
        if (ofScheduling.nextBoolean()) {
            drawn.addFirst(new Scheduling());
        }
        return drawn;
    }

    static Set<Feature> all() {
        return Stream.of(
                        INDEPENDENT.stream(),
                        DEAD_JOBS.stream().flatMap(List::stream),
                        Stream.<Feature>of(new Tiering(), new Scheduling()))
                .flatMap(each -> each)
                .collect(Collectors.toSet());
    }
}
