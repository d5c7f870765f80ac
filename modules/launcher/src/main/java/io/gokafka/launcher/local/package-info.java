/** Runs brokers on this machine, in this process or as child processes. */
@NullMarked
package io.gokafka.launcher.local;

import org.jspecify.annotations.NullMarked;
