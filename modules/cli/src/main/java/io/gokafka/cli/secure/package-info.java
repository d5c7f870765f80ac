/** The folder that {@code gokafka secure} makes: a certificate authority, certificates, and configurations for brokers and clients. */
@NullMarked
package io.gokafka.cli.secure;

import org.jspecify.annotations.NullMarked;
