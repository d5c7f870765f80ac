package io.gokafka.client;

import io.gokafka.api.config.ConfigException;
import io.gokafka.fuzz.Fuzz;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class KafkaPropertiesFuzzTest {
    @TempDir
    Path folder;

    @Test
    void properties() throws Exception {
        Fuzz.of(
                        "kafka-properties",
                        bytes -> KafkaProperties.read(Files.write(folder.resolve("client.properties"), bytes))
                                .security())
                .asText()
                .refusesWith(ConfigException.class)
                .samples("""
                        security.protocol=SASL_SSL
                        sasl.jaas.config=PlainLoginModule required \\
                          username='ann' password="se\\\\"cret";
                        """)
                .words("\\u", "\nssl.truststore.location=none\\u0000\n", "\nssl.truststore.certificates=-----BEGIN \n")
                .refuses("security.protocol=SSL\nssl.truststore.location=\\u0000")
                .refuses("security.protocol=SASL_SSL\nsasl.jaas.config=" + "a".repeat(100_000))
                .mayAllocateMiB(8) // the JDK's trusted authorities
                .inputs(500)
                .run();
    }
}
