/**
 * The web console's JSON API and its access control. {@code Routes} lists the endpoints. Everything that it reads or changes for a user
 * passes the same ACLs as any client's requests. See {@code docs/guides/console.md}.
 */
@NullMarked
package io.gokafka.broker.feature.management.console;

import org.jspecify.annotations.NullMarked;
