/** Writes down who did what: everything in the audit log, and refusals in the broker's log as well. */
@NullMarked
package io.gokafka.broker.security.audit;

import org.jspecify.annotations.NullMarked;
