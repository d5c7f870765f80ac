/** A broker's data directory, with its lock and the file that says which broker and cluster the data belongs to. */
@NullMarked
package io.gokafka.broker.datadir;

import org.jspecify.annotations.NullMarked;
