/** Limits on the state that clients make a broker remember, with tracking of which clients fill it, and a fair share for each team. */
@NullMarked
package io.gokafka.broker.limit;

import org.jspecify.annotations.NullMarked;
