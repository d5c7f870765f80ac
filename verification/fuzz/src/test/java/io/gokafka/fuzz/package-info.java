/** A seeded fuzzer for parsers. {@link io.gokafka.fuzz.Fuzz} is where a test begins. */
@NullMarked
package io.gokafka.fuzz;

import org.jspecify.annotations.NullMarked;
