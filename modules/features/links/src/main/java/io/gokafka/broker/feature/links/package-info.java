/**
 * Links: topics of another cluster are copied with their offsets, until they are promoted. The metadata stores the links and the state of
 * each copy. The leader of the metadata follows the source's topics and groups, and drives promotions. The leader of each partition copies
 * the records.
 */
@NullMarked
package io.gokafka.broker.feature.links;

import org.jspecify.annotations.NullMarked;
