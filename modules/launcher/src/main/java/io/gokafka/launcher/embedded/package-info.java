/**
 * Runs the brokers of {@code gokafka-test} (docs/guides/test-broker.md). That library is compiled for Java 17 and sees no class of a broker. It sends
 * commands, which are lists of strings, to a {@link io.gokafka.launcher.embedded.TestHost}: by a call within one JVM, or through the pipes of a
 * {@link io.gokafka.launcher.embedded.HostProcess}.
 */
@NullMarked
package io.gokafka.launcher.embedded;

import org.jspecify.annotations.NullMarked;
