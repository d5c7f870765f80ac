/** The search's access to the internals of the JGroups-raft plugin. */
@NullMarked
package io.gokafka.consensus.jgroups;

import org.jspecify.annotations.NullMarked;
