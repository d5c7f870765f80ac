/**
 * Moves records to the object store. A partition's leader uploads an object, and then proposes the object for the partition's list. Records leave
 * a replica's disk after three steps: local retention allows it, the leader has committed a new local start offset, and that replica has itself
 * found the objects in the store.
 */
@NullMarked
package io.gokafka.broker.feature.tiering.upload;

import org.jspecify.annotations.NullMarked;
