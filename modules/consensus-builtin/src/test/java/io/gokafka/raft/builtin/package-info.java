/** Tests of the built-in engine, and of the shared code as that engine uses it. */
@NullMarked
package io.gokafka.raft.builtin;

import org.jspecify.annotations.NullMarked;
