package io.gokafka.simulation.kafka;

import io.gokafka.api.TopicPartition;
import io.gokafka.kit.schedule.ScheduleHistory;
import io.gokafka.simulation.check.ClientHistory;
import io.gokafka.simulation.check.Stored;
import io.gokafka.simulation.runtime.Story;

/** Notes when each committed record arrives in one partition of a schedule topic's target. */
public final class TargetReader extends Application {
    private final ScheduleHistory schedules;
    private final TopicPartition partition;
    private final Fetcher fetcher;
    private long offset;

    /** A reader at the start of the partition. */
    public TargetReader(Dialer dialer, ScheduleHistory schedules, TopicPartition partition) {
        super("reader" + partition.partition(), Library.JAVA, dialer, new ClientHistory());
        this.schedules = schedules;
        this.partition = partition;
        fetcher = new Fetcher(library, dialer);
    }

    @Override
    boolean step() throws InterruptedException {
        Fetcher.Page page = fetcher.fetch(partition, offset, Session.FOR_EVER).orElseThrow();
        for (Stored record : page.records()) {
            Story.tell(() -> "gets " + record);
            schedules.delivered(record.value(), System.currentTimeMillis());
        }
        offset = page.next();
        return true;
    }
}
