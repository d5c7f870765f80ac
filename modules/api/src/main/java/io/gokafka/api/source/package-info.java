/**
 * A contract for plugins: a source, which is another cluster that a link copies topics from. A source is only read.
 *
 * <p>A {@link io.gokafka.api.source.SourceProvider} opens a {@link io.gokafka.api.source.Source}, which has four small ports: logs, topics,
 * groups and access. A {@link io.gokafka.api.source.SourceException} tells "no answer" from "no".
 */
@NullMarked
package io.gokafka.api.source;

import org.jspecify.annotations.NullMarked;
