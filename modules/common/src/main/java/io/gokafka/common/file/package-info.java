/** File operations and errors that differ between platforms. */
@NullMarked
package io.gokafka.common.file;

import org.jspecify.annotations.NullMarked;
