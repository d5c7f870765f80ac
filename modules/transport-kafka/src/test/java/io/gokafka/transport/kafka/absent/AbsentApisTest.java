package io.gokafka.transport.kafka.absent;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.gokafka.transport.kafka.api.Wire;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class AbsentApisTest {
    @TestFactory
    Stream<DynamicTest> everyVersionCanBeReadAndAnswered() {
        return AbsentApis.all().stream()
                .flatMap(api -> IntStream.rangeClosed(api.oldest(), api.newest())
                        .mapToObj(version -> DynamicTest.dynamicTest(
                                api.key() + " version " + version,
                                () -> assertNotNull(Wire.call(
                                        Wire.find(AbsentApis.all(), api.key()),
                                        api.key().messageType.newRequest(),
                                        version)))));
    }
}
