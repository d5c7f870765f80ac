package io.gokafka.broker.hosting;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;

/** The errors of a broker that runs without a feature. Their code is {@code UNSUPPORTED}. */
public final class MissingFeature {
    private MissingFeature() {}

    /** For a request that no feature of this broker has. */
    public static RequestException ofRequest(String request) {
        return new RequestException(
                ErrorCode.UNSUPPORTED,
                "this broker does not serve " + request + ": it runs without the feature that has this request");
    }

    /** For an internal topic that no feature of this broker has. */
    static RequestException ofTopic(String topic) {
        return new RequestException(
                ErrorCode.UNSUPPORTED, "this broker runs without the feature that has the topic '" + topic + "'");
    }
}
