/** Runs brokers and other servers as processes, for the image tests, the attack and the benchmarks. */
@NullMarked
package io.gokafka.kit.process;

import org.jspecify.annotations.NullMarked;
