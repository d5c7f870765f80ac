package io.gokafka.broker.feature.tiering.store;

import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.tier.TierLog;
import java.nio.ByteBuffer;

/** An object with its bytes. */
public record Upload(TierLog log, TieredObject object, ByteBuffer content) {}
