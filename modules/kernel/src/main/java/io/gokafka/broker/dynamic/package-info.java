/** The settings of brokers that change while the brokers run (KIP-226): which there are, and which value applies. Pure. */
@NullMarked
package io.gokafka.broker.dynamic;

import org.jspecify.annotations.NullMarked;
