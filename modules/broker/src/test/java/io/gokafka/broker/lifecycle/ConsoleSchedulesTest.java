package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ListSchedules;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's API for schedule topics, on a whole broker. */
final class ConsoleSchedulesTest {
    private static final String LIST = "GET topics/later/schedules";
    private static final String CANCEL = "POST topics/later/schedules/cancel";
    private static final String BINARY_KEY = "{'keyBase64':'gAAB'}";

    @Test
    void binaryKeyIsFoundAndCancelledOnlyByWhoMayChangeRecords(@TempDir Path folder) {
        try (ConsoleBrokers cluster = new ConsoleBrokers(folder, 1)) {
            cluster.ask(new CreateTopic(
                    "later", 2, 1, Map.of("cleanup.policy", "compact", "schedule.target", "mails"), false));
            cluster.ask(new ListSchedules("later", 0, 0));
            cluster.ask(new ListSchedules("later", 1, 0));
            cluster.json(
                    "POST topics/later/records",
                    "{'keyBase64':'gAAB','value':'v','headers':[{'name':'deliver-at','value':'"
                            + Instant.now().plusSeconds(3600) + "'}]}");

            String[] behindProxy = {"Host: localhost", "Gokafka-Console: 1", "X-Forwarded-For: 192.0.2.1"};
            assertEquals(403, cluster.send(LIST, "", behindProxy).status());
            assertEquals(403, cluster.send(CANCEL, BINARY_KEY, behindProxy).status());
            cluster.assertRefused("is missing", CANCEL, "{}");
            cluster.assertRefused("not Base64", CANCEL, "{'keyBase64':'?'}");
            cluster.assertRefused("earlier answer", LIST + "?cursor=1", "");

            JsonObject found = ConsoleBrokers.objects(cluster.json(LIST + "?keyBase64=gAAB", ""), "schedules")
                    .getFirst();
            assertTrue(found.get("key").isJsonNull());
            assertEquals(
                    "cancelled", cluster.json(CANCEL, BINARY_KEY).get("outcome").getAsString());
            assertEquals(
                    "not_waiting",
                    cluster.json(CANCEL, BINARY_KEY).get("outcome").getAsString());
            assertEquals(0, cluster.json(LIST, "").get("waiting").getAsLong());
        }
    }
}
