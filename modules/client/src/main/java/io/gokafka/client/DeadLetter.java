package io.gokafka.client;

import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the headers of a dead letter say (KIP-1191): which group gave up which record. */
record DeadLetter(String group, TopicPartition partition, long offset) {
    private static final String PREFIX = "__dlq.errors.";

    /** Says where a record that was sent back stood at first, so that a worker can tell it from new work. */
    private static final String ORIGIN = "__dlq.redrive.origin";

    /** Empty for a record that is no dead letter. The last header of a name counts, as the original record may have had such headers. */
    static Optional<DeadLetter> of(Record letter) {
        Map<String, String> fields = new HashMap<>();
        for (Header header : letter.headers()) {
            byte[] value = header.value();
            if (header.key().startsWith(PREFIX) && value != null) {
                fields.put(header.key().substring(PREFIX.length()), new String(value, StandardCharsets.UTF_8));
            }
        }
        String topic = fields.getOrDefault("topic", "");
        String partition = fields.getOrDefault("partition", "");
        String offset = fields.getOrDefault("offset", "");
        return TopicNames.problem(topic).isEmpty() && partition.matches("\\d{1,9}") && offset.matches("\\d{1,18}")
                ? Optional.of(new DeadLetter(
                        fields.getOrDefault("group", ""),
                        new TopicPartition(topic, Integer.parseInt(partition)),
                        Long.parseLong(offset)))
                : Optional.empty();
    }

    /** The place of the original record, as {@code orders-0@17}. */
    String origin() {
        return partition + "@" + offset;
    }

    /** The new record, from the letter's copy of the original record or from the original record itself. */
    ProducerRecord resend(Record content, Optional<String> target) {
        List<Header> headers = new ArrayList<>(content.headers());
        headers.removeIf(header -> header.key().startsWith(PREFIX));
        if (headers.stream().noneMatch(header -> header.key().equals(ORIGIN))) {
            headers.add(Header.of(ORIGIN, origin()));
        }
        ProducerRecord record = ProducerRecord.of(target.orElse(partition.topic()), content.key(), content.value())
                .withHeaders(headers);
        return target.isEmpty() ? record.withPartition(partition.partition()) : record;
    }
}
