/**
 * Shared machinery: what every storage would otherwise write again. Nothing here has to be used, and no other part of the system asks for
 * it.
 */
@NullMarked
package io.gokafka.api.storage.support;

import org.jspecify.annotations.NullMarked;
