/** Workloads of queues on real brokers, and a checker that accounts for every job. */
@NullMarked
package io.gokafka.distribution.queues;

import org.jspecify.annotations.NullMarked;
