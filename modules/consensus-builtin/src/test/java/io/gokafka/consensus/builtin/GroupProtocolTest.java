package io.gokafka.consensus.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class GroupProtocolTest {
    @Test
    void theHeaderIdIsTheOneThatReleasedBrokersUse() {
        assertEquals(521, GroupProtocol.ID);
    }
}
