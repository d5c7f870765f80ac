/**
 * Moves records to the object store. A partition's leader uploads an object and then proposes it for the partition's list. A replica
 * deletes records from disk only when local retention allows it, the leader has committed a new local start offset, and the replica has
 * itself found the objects in the store.
 */
@NullMarked
package io.gokafka.broker.feature.tiering.upload;

import org.jspecify.annotations.NullMarked;
