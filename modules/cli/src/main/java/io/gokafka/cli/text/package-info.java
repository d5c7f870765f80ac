/** Output formats, such as tables, JSON and record templates, and parsers for what users type, such as times and headers. */
@NullMarked
package io.gokafka.cli.text;

import org.jspecify.annotations.NullMarked;
