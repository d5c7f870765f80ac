/** Tests of the plugin on real sockets. */
@NullMarked
package io.gokafka.consensus.builtin;

import org.jspecify.annotations.NullMarked;
