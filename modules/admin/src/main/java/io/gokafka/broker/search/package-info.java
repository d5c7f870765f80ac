/** Record search and JSON field filters. The console and {@code gokafka consume} share them, so both find the same records. */
@NullMarked
package io.gokafka.broker.search;

import org.jspecify.annotations.NullMarked;
