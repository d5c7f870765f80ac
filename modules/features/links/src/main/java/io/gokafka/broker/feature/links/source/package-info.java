/**
 * Opens link sources, and keeps their settings outside the metadata.
 *
 * <p>The metadata refers to a link's settings by a random ID, and each broker keeps them in a file that only its owner can read. A broker
 * that is missing a file asks the others, which send the settings to its registered address, so no response ever contains a secret.
 */
@NullMarked
package io.gokafka.broker.feature.links.source;

import org.jspecify.annotations.NullMarked;
