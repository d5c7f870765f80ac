/**
 * Opens the sources of links, and keeps their settings outside the metadata.
 *
 * <p>The metadata names a link's settings by a random id. Each broker has the settings in a file that only its owner can read. A broker that
 * lacks a file asks the other brokers, which send the settings to that broker's registered address. So no answer holds a secret.
 */
@NullMarked
package io.gokafka.broker.feature.links.source;

import org.jspecify.annotations.NullMarked;
