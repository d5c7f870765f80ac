/**
 * Runs the brokers of {@code gokafka-test} (docs/guides/test-broker.md). That library is compiled for Java 17 and cannot see any broker
 * class. It sends commands, which are lists of strings, to a {@link io.gokafka.launcher.embedded.TestHost}, either by a call within the JVM
 * or through the pipes of a {@link io.gokafka.launcher.embedded.HostProcess}.
 */
@NullMarked
package io.gokafka.launcher.embedded;

import org.jspecify.annotations.NullMarked;
