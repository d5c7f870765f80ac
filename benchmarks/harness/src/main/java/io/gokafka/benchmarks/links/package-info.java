/** The command {@code benchmarks/links}: a link and MirrorMaker 2 copy the same topic from Apache Kafka into gokafka. */
@NullMarked
package io.gokafka.benchmarks.links;

import org.jspecify.annotations.NullMarked;
