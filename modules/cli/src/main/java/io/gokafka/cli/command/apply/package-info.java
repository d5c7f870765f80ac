/**
 * {@code apply} and {@code export}. The planners compare a file with a cluster, and have the brokers validate every step before the first
 * one runs.
 */
@NullMarked
package io.gokafka.cli.command.apply;

import org.jspecify.annotations.NullMarked;
