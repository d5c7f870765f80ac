/** Measures what a cluster keeps month by month, and judges whether the figures are level. */
@NullMarked
package io.gokafka.harness.year;

import org.jspecify.annotations.NullMarked;
