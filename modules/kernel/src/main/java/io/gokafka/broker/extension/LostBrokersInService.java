package io.gokafka.broker.extension;

import io.gokafka.api.BrokerId;
import java.util.Set;

/** A service of the kernel, for {@link FeatureContext#find}. Only a survivor of a recovery has it. Safe for use by several threads. */
public interface LostBrokersInService {
    /** The brokers that the recovery left out, and that serve clients from their old data, as of the last 10 s. Does not block. */
    Set<BrokerId> serving();
}
