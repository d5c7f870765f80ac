/** Control over the logging of third-party libraries. */
@NullMarked
package io.gokafka.common.log;

import org.jspecify.annotations.NullMarked;
