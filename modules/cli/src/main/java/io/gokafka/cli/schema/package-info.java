/** Schema support for the commands: naming schemas, converting records and importing another registry. */
@NullMarked
package io.gokafka.cli.schema;

import org.jspecify.annotations.NullMarked;
