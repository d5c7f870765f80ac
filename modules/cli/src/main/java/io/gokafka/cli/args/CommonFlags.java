package io.gokafka.cli.args;

/** Marks an object whose flags mean the same in most commands. The help shows those flags apart. */
public interface CommonFlags {}
