package io.gokafka.simulation.loader;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a public static method as the stand-in for the method of the same name in another class. The stand-in for an instance method
 * takes the instance as its first parameter. The class of a stand-in must be listed in {@link StandIns}.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Replaces {
    /** The binary name of the class that has the replaced method. */
    String value();
}
