package io.gokafka.common.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.config.ConfigException;
import io.gokafka.fuzz.Fuzz;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Certificates, keys and revocation lists. PEM is mutated as text, and its content as DER. */
@Tag("long")
class KeyFileFuzzTest {
    private static final String PASSWORD = "sample";

    /** A certificate, its key in four forms, and a revocation list. */
    private final List<String> blocks = new ArrayList<>();

    @BeforeEach
    void readSamples() throws IOException {
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("samples.pem"))) {
            Arrays.stream(new String(in.readAllBytes(), UTF_8).split("(?=-----BEGIN)"))
                    .skip(1)
                    .forEach(blocks::add);
        }
    }

    @Test
    void pem() throws Exception {
        KeyFile certificate = file(blocks.getFirst());
        Fuzz.ofText("pem-certificates", text -> file(text).certificates())
                .refusesWith(ConfigException.class)
                .samples(blocks.getFirst(), blocks.getFirst() + blocks.get(1) + blocks.getFirst())
                .words("-----BEGIN ", "-----BEGIN A-----", "-----END CERTIFICATE-----", "-----")
                .inputs(1000)
                .run();
        Fuzz.ofText("pem-key", text -> certificate.identity(file(text)))
                .refusesWith(ConfigException.class)
                .samples(blocks.subList(1, 5).toArray(String[]::new))
                .words("DEK-Info: ", "DEK-Info: DES-EDE3-CBC,00\n", "-----")
                .mayAllocateMiB(4)
                .inputs(300)
                .run();
    }

    @Test
    void der() throws Exception {
        KeyFile certificate = file(blocks.getFirst());
        Fuzz.of("der-certificate", bytes -> file("CERTIFICATE", bytes).certificates())
                .refusesWith(ConfigException.class)
                .samples(List.of(content(0)))
                .inputs(1000)
                .run();
        Fuzz.of("der-key", bytes -> certificate.identity(file("PRIVATE KEY", bytes)))
                .refusesWith(ConfigException.class)
                .samples(List.of(content(1), content(2), content(3)))
                .mayAllocateMiB(4)
                .inputs(300)
                .run();
        Fuzz.of("der-revocations", bytes -> file("X509 CRL", bytes).revocationLists())
                .refusesWith(ConfigException.class)
                .samples(List.of(content(5)))
                .inputs(1000)
                .run();
    }

    /** KeyFile turns any unchecked exception into a named one, so our own two parsers are also tried without it. */
    @Test
    void ownParsers() throws Exception {
        Fuzz.ofText(
                        "pem",
                        text -> Pem.blocks(text).stream()
                                .map(block -> List.of(block.header("DEK-Info"), block.content()))
                                .toList())
                .refusesWith(IllegalArgumentException.class)
                .samples(blocks.toArray(String[]::new))
                .words("-----BEGIN", "-----BEGIN A-----", "-----END A-----", "DEK-Info:")
                .run();
        Fuzz.of(
                        "der",
                        bytes -> Der.read(bytes).parts().stream()
                                .map(part -> List.of(part.tag(), part.content()))
                                .toList())
                .refusesWith(IllegalArgumentException.class)
                .writesWith(parts -> Der.write(
                        Der.SEQUENCE,
                        parts.stream()
                                .map(part -> Der.write((int) part.getFirst(), (byte[]) part.getLast()))
                                .toArray(byte[][]::new)))
                .samples(List.of(content(0), content(2), content(3)))
                .run();
    }

    private byte[] content(int block) {
        return Pem.blocks(blocks.get(block)).getFirst().content();
    }

    private static KeyFile file(String text) {
        return KeyFile.ofText("the sample", text, PASSWORD);
    }

    private static KeyFile file(String label, byte[] content) {
        return file("-----BEGIN " + label + "-----\n" + Base64.getEncoder().encodeToString(content) + "\n-----END "
                + label + "-----\n");
    }
}
