package io.gokafka.transport.kafka.share;

import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.Api;
import java.util.List;

/** The APIs of this package. */
public final class ShareApis {
    private ShareApis() {}

    /**
     * All of them.
     *
     * @param maxFetchBytes the most bytes in an answer to a fetch
     */
    public static List<Api<?>> all(Requests requests, TopicDirectory topics, int maxFetchBytes) {
        return List.of(new ShareFetchApi(requests, topics, maxFetchBytes), new ShareAcknowledgeApi(requests, topics));
    }
}
