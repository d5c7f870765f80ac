package io.gokafka.transport.kafka.transaction;

import io.gokafka.api.request.RequestException;
import io.gokafka.fuzz.Fuzz;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class IdPatternFuzzTest {
    @Test
    void patterns() throws Exception {
        Fuzz.ofText("id-pattern", IdPattern::compile)
                .refusesWith(RequestException.class)
                .samples("orders-\\d+", "((a{9}){9}[b-d]){9}")
                .words("{1000}", "(", ")")
                .refuses("(a{1000}){400}")
                .mayAllocateMiB(16)
                .inputs(500)
                .run();
    }
}
