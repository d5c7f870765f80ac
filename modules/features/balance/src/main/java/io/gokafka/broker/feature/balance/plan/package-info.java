/**
 * The rebalancing and repair planner: a pure function from a {@link io.gokafka.broker.feature.balance.plan.Layout} to a list of steps.
 * Start at {@link io.gokafka.broker.feature.balance.plan.Planner}. Within this package, a broker is identified by its index in the layout.
 */
@NullMarked
package io.gokafka.broker.feature.balance.plan;

import org.jspecify.annotations.NullMarked;
