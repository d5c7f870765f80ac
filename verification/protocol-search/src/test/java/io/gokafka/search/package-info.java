/** The search of all small cases of the protocol, on real replicas. See {@code docs/development/protocol-search.md}. */
@NullMarked
package io.gokafka.search;

import org.jspecify.annotations.NullMarked;
