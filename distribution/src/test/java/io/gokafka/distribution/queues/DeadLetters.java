package io.gokafka.distribution.queues;

/** Dead jobs get letters, with copies or with only headers. */
record DeadLetters(boolean copies) implements Feature {
    @Override
    public void configure(Settings settings) {
        settings.group.put(Settings.LETTER_TOPIC, settings.letterTopicName());
        settings.group.put(Settings.COPIES, Boolean.toString(copies));
    }

    @Override
    public boolean hadEffect(History history) {
        return history.letters().stream().anyMatch(letter -> letter.copyOf().isPresent() == copies);
    }
}
