/** The model, reader and writer for the YAML file of {@code apply} and {@code export}. Nothing here contacts a cluster. */
@NullMarked
package io.gokafka.cli.manifest;

import org.jspecify.annotations.NullMarked;
