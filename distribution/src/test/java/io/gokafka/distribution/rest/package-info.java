/** The REST API of the image, and the example workers. */
@NullMarked
package io.gokafka.distribution.rest;

import org.jspecify.annotations.NullMarked;
