package io.gokafka.benchmarks.jobs;

import java.io.IOException;
import java.util.function.Consumer;

/** A worker that takes one job per request, and accepts it with its next request. */
final class HttpWorker {
    private HttpWorker() {}

    /** Works until the crew is closed, and counts each job when it arrives. A redelivery fails the measurement. */
    static void work(HttpConnection connection, String queue, Crew crew, Consumer<String> onValue) throws IOException {
        String path = "/v1/queues/" + queue + "/receive";
        try (connection) {
            String request = "{}";
            while (!crew.isClosed()) {
                String response = connection.post(path, "", request);
                if (!response.contains("\"receipt\"")) {
                    request = "{}";
                } else if (response.contains("\"deliveryCount\":1,")) {
                    onValue.accept(text(response, "value"));
                    crew.count();
                    request = "{\"settlements\":[{\"receipt\":\"" + text(response, "receipt")
                            + "\",\"outcome\":\"accept\"}]}";
                } else {
                    throw new IOException("a job was delivered twice: " + response);
                }
            }
        }
    }

    /** The first string field with a name. Neither receipts nor the benchmark's values have escapes. */
    private static String text(String json, String name) {
        int start = json.indexOf("\"" + name + "\":\"") + name.length() + 4;
        return json.substring(start, json.indexOf('"', start));
    }
}
