package io.gokafka.broker.feature.group.state;

import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.coordinator.TopicMark;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The value of a {@link GroupRecord.Header}.
 *
 * <pre>
 * version 1  epoch, empty since, [topic, partition count]
 * version 2  also [index of the topic in that list, or -1 and the topic; the topic's ID; metadata index]
 * </pre>
 */
final class HeaderCodec {
    static final int VERSION = 2;

    private HeaderCodec() {}

    static ByteWriter write(GroupHeader header) {
        ByteWriter to = new ByteWriter()
                .number(VERSION)
                .number(header.epoch())
                .number(header.emptySince())
                .counts(header.partitionCounts());
        List<String> names = List.copyOf(header.partitionCounts().keySet());
        to.number(header.topics().size());
        header.topics().forEach((name, mark) -> {
            int place = Collections.binarySearch(names, name);
            OffsetCodec.write(place < 0 ? to.number(-1).text(name) : to.number(place), mark);
        });
        return to;
    }

    static GroupHeader read(ByteReader from, int version) {
        int epoch = from.integer();
        long emptySince = from.number();
        SortedMap<String, Integer> counts = from.counts();
        List<String> names = List.copyOf(counts.keySet());
        Map<String, TopicMark> topics = new HashMap<>();
        for (int left = version < VERSION ? 0 : from.length(); left > 0; left--) {
            int place = from.integer();
            if (place >= names.size()) {
                throw new IllegalArgumentException(
                        "topic index " + place + " is out of range for " + names.size() + " topics");
            }
            topics.put(place < 0 ? from.text() : names.get(place), OffsetCodec.readMark(from));
        }
        return new GroupHeader(epoch, emptySince, counts, topics);
    }
}
