/** The classic protocol's consumer payloads, which a coordinator must understand to take over the assignment (KIP-848 live migration). */
@NullMarked
package io.gokafka.broker.feature.group.migration;

import org.jspecify.annotations.NullMarked;
