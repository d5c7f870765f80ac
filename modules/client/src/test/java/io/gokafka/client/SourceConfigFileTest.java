package io.gokafka.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SourceConfigFileTest {
    @Test
    void onlyTheUserAndThePasswordAreTakenFromTheLoginModule(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("kafka.properties"), """
                security.protocol=SASL_SSL
                sasl.mechanism=PLAIN
                sasl.jaas.config=some.LoginModule required username="ann" password="a b";
                sasl.login.class=some.Class
                ssl.endpoint.identification.algorithm=
                acks=all
                """);
        assertEquals(
                Map.of(
                        "security.protocol", "SASL_SSL",
                        "sasl.mechanism", "PLAIN",
                        "sasl.username", "ann",
                        "sasl.password", "a b",
                        "ssl.endpoint.identification.algorithm", ""),
                SourceConfigFile.read(file).values());
    }
}
