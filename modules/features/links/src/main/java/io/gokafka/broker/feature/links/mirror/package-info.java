/**
 * Mirrors the records of a link's topics. Each partition's leader reads from the source like a consumer. Its position is the log end
 * offset, so a new leader continues without any handover. The rest of the feature uses only {@link
 * io.gokafka.broker.feature.links.mirror.MirrorPartitions}.
 */
@NullMarked
package io.gokafka.broker.feature.links.mirror;

import org.jspecify.annotations.NullMarked;
