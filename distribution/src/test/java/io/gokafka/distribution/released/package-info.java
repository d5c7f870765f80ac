/**
 * Fails the build when something that a release has offered is gone. The lists in {@code src/test/resources/released} name what was
 * released, one line each. {@code docs/development/testing.md} says how a release adds to the lists.
 */
@NullMarked
package io.gokafka.distribution.released;

import org.jspecify.annotations.NullMarked;
