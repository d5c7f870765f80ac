/** The metadata records of links, and the state that they build. */
@NullMarked
package io.gokafka.broker.feature.links.metadata;

import org.jspecify.annotations.NullMarked;
