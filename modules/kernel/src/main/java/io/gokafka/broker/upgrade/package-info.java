/**
 * Brings data from before the previous release up to {@link io.gokafka.broker.state.FeatureLevel#BASE}. {@link LocalUpgrade} runs before
 * the storage opens, and {@link LevelGate} holds the broker back until the cluster has raised its level. No other package deals with older
 * brokers or lower levels.
 */
@NullMarked
package io.gokafka.broker.upgrade;

import org.jspecify.annotations.NullMarked;
