package io.gokafka.broker.datadir;

import static io.gokafka.fuzz.Bytes.hex;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.fuzz.Fuzz;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class IdentityFileFuzzTest {
    @TempDir
    Path folder;

    @Test
    void identity() throws Exception {
        Path file = folder.resolve("broker.properties");
        List<BrokerId> voters = List.of(new BrokerId("a"), new BrokerId("b"));
        HostPort address = new HostPort("10.0.0.1", 7800);
        IdentityFile.write(
                file,
                new Identity(
                        "cluster",
                        voters.getFirst(),
                        new UUID(1, 2),
                        "file",
                        voters,
                        Map.of(voters.getFirst(), address, voters.getLast(), address)));
        String text = Files.readString(file);
        Fuzz.of("identity-file", bytes -> IdentityFile.read(Files.write(file, bytes)))
                .asText()
                .refusesWith(ConfigException.class)
                .samples(text)
                .refuses(hex("f6"))
                .refuses(text.replace("b@", "a@"))
                .refuses(text.replace("begun=false", "begun=tru"))
                .words("\\u", "a@h:1,")
                .inputs(1000)
                .run();
    }
}
