package io.gokafka.transport.kafka.absent;

import io.gokafka.transport.kafka.api.Api;
import java.util.List;

/** The APIs of what is not there: delegation tokens. */
public final class AbsentApis {
    private AbsentApis() {}

    /** All of them. */
    public static List<Api<?>> all() {
        return DelegationTokens.apis();
    }
}
