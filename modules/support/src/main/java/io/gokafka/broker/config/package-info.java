/** The broker's configuration: its sources, its keys and their resolved values. */
@NullMarked
package io.gokafka.broker.config;

import org.jspecify.annotations.NullMarked;
