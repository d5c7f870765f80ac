/** Raft messages and their wire format. The built-in engine uses all of them, and the default plugin those for recovery and throttling. */
@NullMarked
package io.gokafka.raft.message;

import org.jspecify.annotations.NullMarked;
