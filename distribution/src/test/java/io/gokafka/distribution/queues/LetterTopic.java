package io.gokafka.distribution.queues;

import java.util.Map;

/** The dead-letter topic has settings under which it would refuse or lose a plain copy. */
record LetterTopic(Map<String, String> configs) implements Feature {
    static final LetterTopic COMPACTED = new LetterTopic(Compaction.EAGER);
    static final LetterTopic WITH_SCHEMA_IDS = new LetterTopic(Map.of(SchemaIds.VALIDATION, "true"));

    @Override
    public void configure(Settings settings) {
        settings.letterTopic.putAll(configs);
    }

    @Override
    public boolean hadEffect(History history) {
        return history.letters().stream()
                .anyMatch(letter -> letter.moved() && letter.copyOf().isPresent());
    }
}
