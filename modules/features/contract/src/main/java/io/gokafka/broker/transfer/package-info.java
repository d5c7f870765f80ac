/**
 * Transfers state between clusters. Each feature declares which of its state is transferred ({@link
 * io.gokafka.broker.extension.FeatureState}), and exports and imports it itself ({@link io.gokafka.broker.transfer.PortableState}). The
 * kernel's ACLs and quotas are transferred the same way.
 */
@NullMarked
package io.gokafka.broker.transfer;

import org.jspecify.annotations.NullMarked;
