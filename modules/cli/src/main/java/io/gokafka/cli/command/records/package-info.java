/** The commands {@code gokafka produce} and {@code gokafka consume}, which write and read records. */
@NullMarked
package io.gokafka.cli.command.records;

import org.jspecify.annotations.NullMarked;
