/** The directory that {@code gokafka secure} creates, with a certificate authority, certificates, and broker and client configurations. */
@NullMarked
package io.gokafka.cli.secure;

import org.jspecify.annotations.NullMarked;
