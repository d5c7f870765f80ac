/**
 * Administrative operations shared by the CLI, {@code apply} and the console. They reach the cluster through requests, with their user's
 * permissions.
 */
@NullMarked
package io.gokafka.broker.admin;

import org.jspecify.annotations.NullMarked;
