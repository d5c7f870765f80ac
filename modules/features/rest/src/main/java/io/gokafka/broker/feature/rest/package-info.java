/**
 * The REST API at {@code rest-addr}. {@code RestHandler} admits a request and finds its route, which sends ordinary broker requests through
 * a {@code RestCall}, so ACLs, quotas and metrics apply as on the other client ports.
 */
@NullMarked
package io.gokafka.broker.feature.rest;

import org.jspecify.annotations.NullMarked;
