package io.gokafka.cli.command.shared;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.cli.error.CliException;
import java.util.Map;

/** Which topics a queue may take its jobs from. Pure. */
public final class JobTopics {
    private JobTopics() {}

    /** Throws {@link CliException} when the settings are those of a schedule topic. */
    public static void check(String topic, Map<String, String> settings) {
        ScheduledRecords.targetOf(settings).ifPresent(target -> {
            throw CliException.failed(
                    "topic " + topic + " is a schedule topic, so a queue would get the jobs before their time,"
                            + " and would take tombstones for jobs; let the queue read the target topic " + target);
        });
    }
}
