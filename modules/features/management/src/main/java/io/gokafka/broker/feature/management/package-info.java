/** What operators see and do: the console and its API, metrics, and the survey of the cluster that both show. */
@NullMarked
package io.gokafka.broker.feature.management;

import org.jspecify.annotations.NullMarked;
