/**
 * What a partition has in tiered storage: the list of its objects, and the changes of that list. The partition's log holds the changes, so Raft
 * decides which objects count. The feature tiering uploads, reads and deletes the objects.
 */
@NullMarked
package io.gokafka.broker.tier;

import org.jspecify.annotations.NullMarked;
