package io.gokafka.broker.feature.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ListSchedules;
import io.gokafka.broker.lifecycle.ConsoleApi;
import io.gokafka.broker.lifecycle.WholeBrokers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's API for schedule topics, on a whole broker. */
final class ConsoleSchedulesTest {
    private static final String LIST = "GET topics/later/schedules";
    private static final String CANCEL = "POST topics/later/schedules/cancel";
    private static final String BINARY_KEY = "{'keyBase64':'gAAB'}";

    @Test
    void binaryKeyIsFoundAndCancelledOnlyByWhoMayChangeRecords(@TempDir Path folder) {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, "console=loopback")) {
            cluster.retry(new CreateTopic(
                    "later", 2, 1, Map.of("cleanup.policy", "compact", "schedule.target", "mails"), false));
            cluster.retry(new ListSchedules("later", 0, 0, 0, 0, Optional.empty()));
            cluster.retry(new ListSchedules("later", 1, 0, 0, 0, Optional.empty()));
            cluster.console()
                    .json(
                            "POST topics/later/records",
                            "{'keyBase64':'gAAB','value':'v','headers':[{'name':'deliver-at','value':'"
                                    + Instant.now().plusSeconds(3600) + "'}]}");

            String[] behindProxy = {"Host: localhost", "Gokafka-Console: 1"};
            assertEquals(403, cluster.console().send(LIST, "", behindProxy).status());
            assertEquals(
                    403, cluster.console().send(CANCEL, BINARY_KEY, behindProxy).status());
            cluster.console().assertRefused("is required", CANCEL, "{}");
            cluster.console().assertRefused("not valid Base64", CANCEL, "{'keyBase64':'?'}");
            cluster.console().assertRefused("previous response", LIST + "?cursor=1", "");

            JsonObject found = ConsoleApi.objects(cluster.console().json(LIST + "?keyBase64=gAAB", ""), "schedules")
                    .getFirst();
            assertTrue(found.get("key").isJsonNull());
            assertEquals(
                    "cancelled",
                    cluster.console().json(CANCEL, BINARY_KEY).get("outcome").getAsString());
            assertEquals(
                    "not_waiting",
                    cluster.console().json(CANCEL, BINARY_KEY).get("outcome").getAsString());
            assertEquals(0, cluster.console().json(LIST, "").get("waiting").getAsLong());
        }
    }
}
