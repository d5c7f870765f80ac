package io.gokafka.cli.args;

/** Marks flags that mean the same in most commands. The help lists them separately. */
public interface CommonFlags {}
