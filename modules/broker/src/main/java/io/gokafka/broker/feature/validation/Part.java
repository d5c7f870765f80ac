package io.gokafka.broker.feature.validation;

import io.gokafka.api.record.RawRecord;
import io.gokafka.broker.topic.SchemaDemands;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The key or the value of a record. */
enum Part {
    KEY("key"),
    VALUE("value");

    private final String word;

    Part(String word) {
        this.word = word;
    }

    String word() {
        return word;
    }

    @Nullable ByteBuffer of(RawRecord record) {
        return this == KEY ? record.key() : record.value();
    }

    SchemaDemands.Demand of(SchemaDemands demands) {
        return this == KEY ? demands.key() : demands.value();
    }
}
