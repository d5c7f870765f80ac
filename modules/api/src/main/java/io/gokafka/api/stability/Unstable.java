package io.gokafka.api.stability;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks a contract that may change in any version, with the kernel's types that the contract leads to. Build and test an implementation anew for
 * each version of gokafka.
 */
@Documented
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Unstable {}
