package io.gokafka.api.request;

/**
 * An instance of a producer. A higher epoch fences all earlier instances with the same ID, whose requests are then rejected.
 *
 * @param id the producer's ID, 0 or more
 * @param epoch its epoch, 0 or more
 */
public record ProducerIdentity(long id, short epoch) {}
