/**
 * Cuts of power under real file systems. The seed decides the records, the aims of the cuts and the lost blocks, but
 * not the timing.
 *
 * <p>Each broker has a real file system on a loop device. The disk below is a FUSE file with a volatile write cache. A
 * cut kills all brokers at once, mostly in the middle of a flush, and each disk keeps a random part of its cached 4 KiB
 * blocks. The file systems are then mounted again.
 *
 * <p>The disk never tears a block of 4 KiB, and never lies about a flush. The test reads from the leaders; the attack
 * compares the replicas, and has transactions.
 */
@NullMarked
package io.gokafka.harness.power;

import org.jspecify.annotations.NullMarked;
