/** Operations on a stopped broker's data: inspecting it, verifying it, converting it to another engine or format, and recovering or forking its cluster. */
@NullMarked
package io.gokafka.broker.offline;

import org.jspecify.annotations.NullMarked;
