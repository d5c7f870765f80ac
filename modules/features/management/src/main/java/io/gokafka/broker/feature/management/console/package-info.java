/**
 * The JSON API of the web console, and who is let in. {@code Routes} lists it. Everything that it reads or changes for a user passes the
 * same rules as the requests of any client. See {@code docs/guides/console.md}.
 */
@NullMarked
package io.gokafka.broker.feature.management.console;

import org.jspecify.annotations.NullMarked;
