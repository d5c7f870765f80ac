/** The built-in Raft engine, which runs only with {@code consensus=builtin}. Start reading at {@code RaftReplica}. */
@NullMarked
package io.gokafka.raft.builtin;

import org.jspecify.annotations.NullMarked;
