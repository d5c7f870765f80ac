/** Command failures and exit codes. */
@NullMarked
package io.gokafka.cli.error;

import org.jspecify.annotations.NullMarked;
