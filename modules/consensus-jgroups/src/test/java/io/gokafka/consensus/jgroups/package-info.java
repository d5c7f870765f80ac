/** Tests of the plugin on JGroups-raft. */
@NullMarked
package io.gokafka.consensus.jgroups;

import org.jspecify.annotations.NullMarked;
