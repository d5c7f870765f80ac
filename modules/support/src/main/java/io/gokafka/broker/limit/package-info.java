/** The limits of the state that clients make a broker remember, which clients fill that state, and the fair share of each team. */
@NullMarked
package io.gokafka.broker.limit;

import org.jspecify.annotations.NullMarked;
