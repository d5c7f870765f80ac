package io.gokafka.broker.feature.group.topics;

import io.gokafka.api.request.RequestException;
import io.gokafka.fuzz.Fuzz;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class TopicPatternFuzzTest {
    @Test
    void patterns() throws Exception {
        Fuzz.ofText("topic-pattern", text -> TopicPattern.compile(text).matching(List.of("orders-1", "a".repeat(249))))
                .refusesWith(RequestException.class)
                .samples(
                        "orders-\\p{Digit}+",
                        "(?i)(a|[^b[:alpha:]]){2,5}\\..*",
                        "((a{9}){9}b){9}",
                        "([0-9a-f]{8}-){4}(\\d{1,3}\\.){3}[{1000}]{2}\\Q(a{1000})\\E{9}")
                .words("{1000}", "{999,}", "(", ")", "(?:", "\\Q", "\\pL", "\\E", "(?i)", "[:alpha:]", "\\d-")
                .refuses("(a{1000}){400}")
                .refuses("(a{1000}(?i){1000})\\Q\\E{1000}")
                .refuses("[!-[:alpha:]((a{1000}){1000}){1000}]")
                .refuses("((a{1000})[\\d-[:alpha:](]){1000}")
                .mayAllocateMiB(16)
                .run();
    }
}
