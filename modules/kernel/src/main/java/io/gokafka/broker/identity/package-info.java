/**
 * Who a process is: which cluster, which broker, which disk, how far that disk has come. {@link io.gokafka.broker.identity.AdmissionRules} decides
 * from these whether the process may take part.
 */
@NullMarked
package io.gokafka.broker.identity;

import org.jspecify.annotations.NullMarked;
