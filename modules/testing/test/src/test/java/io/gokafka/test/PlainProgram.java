package io.gokafka.test;

import java.io.IOException;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Uses a broker without JUnit and without Kafka's classes, prints what it sees, and leaves the broker running until its input ends. */
public final class PlainProgram {
    private PlainProgram() {}

    public static void main(String[] args) throws IOException {
        Properties before = (Properties) System.getProperties().clone();
        GokafkaBroker broker = GokafkaBroker.builder().topic("orders", 1).start();
        Map<Object, Object> changed = new TreeMap<>(System.getProperties());
        changed.entrySet().removeAll(before.entrySet());
        // The JDK sets this property at the first use of the time zone.
        changed.remove("user.timezone");
        System.out.println("leader " + broker.leader("orders", 0) + ", changed properties " + changed + ", children "
                + ProcessHandle.current().children().count());
        System.in.readAllBytes();
    }
}
