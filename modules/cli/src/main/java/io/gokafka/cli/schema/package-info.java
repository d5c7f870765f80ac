/** What the commands do with schemas: naming them, converting records, comparing texts, and importing another registry. */
@NullMarked
package io.gokafka.cli.schema;

import org.jspecify.annotations.NullMarked;
