package io.gokafka.api.stability;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks gokafka's own machinery, and the requests that only brokers send each other. Such a type is public only because several modules of gokafka
 * share the type. Code that uses a released type keeps working, but new programs and plugins should not use the type. A transport that connects brokers
 * still carries the internal requests.
 */
@Documented
@Target(ElementType.TYPE)
public @interface Internal {}
