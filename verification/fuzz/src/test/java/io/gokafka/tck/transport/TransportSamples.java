package io.gokafka.tck.transport;

import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import java.util.List;
import java.util.Map;

/** Lends the requests and answers of the transport contract to the fuzz tests. */
public final class TransportSamples {
    private TransportSamples() {}

    public static List<Map.Entry<Request<?>, Response>> all() {
        return Samples.all().stream()
                .map(each -> Map.<Request<?>, Response>entry(each.request(), each.answer()))
                .toList();
    }
}
