package io.gokafka.broker.feature.schedule.index;

import java.util.ArrayList;
import java.util.List;

/** Collects as many records as fit in memory together with their values. Single-threaded. */
final class Page {
    /** Exceeded only by a single record. */
    private static final int MAX_BYTES = 2 << 20;

    private final int maxRecords;
    private final List<PendingRecord> records = new ArrayList<>();
    private long bytes;

    Page(int maxRecords) {
        this.maxRecords = maxRecords;
    }

    /** Returns false, and adds nothing, when the page is full. */
    boolean add(PendingRecord record) {
        if (records.size() == maxRecords || (!records.isEmpty() && bytes + record.bytes() > MAX_BYTES)) {
            return false;
        }
        bytes += record.bytes();
        return records.add(record);
    }

    List<PendingRecord> records() {
        return records;
    }
}
