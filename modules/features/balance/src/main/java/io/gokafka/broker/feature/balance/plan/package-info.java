/**
 * The planner of balance and repair: a pure function from a {@link io.gokafka.broker.feature.balance.plan.Layout} to a list of steps. Start at
 * {@link io.gokafka.broker.feature.balance.plan.Planner}. Inside this package, a broker is its index in the layout.
 */
@NullMarked
package io.gokafka.broker.feature.balance.plan;

import org.jspecify.annotations.NullMarked;
