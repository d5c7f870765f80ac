/** The JGroups stack that both consensus plugins use: transport, discovery, protocols, headers and addresses. */
@NullMarked
package io.gokafka.consensus.stack;

import org.jspecify.annotations.NullMarked;
