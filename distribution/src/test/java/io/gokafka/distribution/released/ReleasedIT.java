package io.gokafka.distribution.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.Descriptors.FileDescriptor;
import io.gokafka.api.BrokerId;
import io.gokafka.client.GokafkaClient;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.FreePorts;
import io.gokafka.transport.grpc.proto.CommonProto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Released Java signatures, gRPC fields, commands, flags and settings are still there. {@code ReleasedRoutesIT} has the HTTP routes. */
@Execution(ExecutionMode.CONCURRENT)
class ReleasedIT {
    /** Replaces the lists with what this build offers. */
    private static final boolean RELEASES = Boolean.getBoolean("gokafka.release");

    private static final Pattern COMPLETED_FLAG = Pattern.compile("__gokafka_in ([a-z -]+)' -l (\\S+)");

    private static final Pattern DOCUMENTED_SETTING = Pattern.compile("(?m)^#([a-z0-9.-]+)=");

    private static List<Class<?>> typesOfTestBroker = List.of();

    /** {@code gokafka-test} contains the image, so Maven builds that module after this one. */
    @BeforeAll
    static void compileTestBroker(@TempDir Path classes) throws Exception {
        typesOfTestBroker = JavaSignatures.compiledFrom(Path.of("../modules/testing/test/src/main/java"), classes);
    }

    @Test
    void javaSignaturesStay() throws Exception {
        assertStillOffered("java.txt", supportedTypes().stream().flatMap(JavaSignatures::of));
    }

    @Test
    void releasedInterfacesGrowByDefaultMethodsOnly() throws Exception {
        Set<String> released = list("java.txt");
        List<String> added = supportedTypes().stream()
                .filter(type -> released.contains(JavaSignatures.name(type) + " exists"))
                .flatMap(JavaSignatures::abstractMethods)
                .filter(method -> !released.contains(method))
                .distinct()
                .toList();
        assertEquals(List.of(), added, "existing implementations lack these methods; give each a default");
    }

    @Test
    void grpcMethodsAndFieldsStay() throws Exception {
        List<FileDescriptor> files = new ArrayList<>();
        for (Class<?> type : JavaSignatures.exportedWith(CommonProto.class)) {
            if (type.getName().endsWith("Proto")) {
                files.add((FileDescriptor) type.getMethod("getDescriptor").invoke(null));
            }
        }
        assertStillOffered("grpc.txt", files.stream().flatMap(GrpcFields::of));
    }

    @Test
    void commandsAndFlagsStay() throws Exception {
        String completion = Image.built().run("completion", "fish").out();
        assertStillOffered(
                "flags.txt",
                COMPLETED_FLAG.matcher(completion).results().map(flag -> flag.group(1) + " --" + flag.group(2)));
    }

    /** {@code ConfigReferenceTest} keeps the file equal to the settings that a broker takes. */
    @Test
    void settingsStay() throws IOException {
        String file = Files.readString(Image.home().resolve("conf/gokafka.properties"));
        assertStillOffered(
                "settings.txt", DOCUMENTED_SETTING.matcher(file).results().map(row -> row.group(1)));
    }

    private static List<Class<?>> supportedTypes() throws Exception {
        List<Class<?>> types = new ArrayList<>(typesOfTestBroker);
        for (Class<?> sample : List.of(BrokerId.class, GokafkaClient.class, FreePorts.class)) {
            types.addAll(JavaSignatures.exportedWith(sample));
        }
        return types.stream().filter(SupportedTypes::includes).toList();
    }

    private static void assertStillOffered(String file, Stream<String> lines) throws IOException {
        SortedSet<String> offered = new TreeSet<>(lines.toList());
        SortedSet<String> released = list(file);
        List<String> gone =
                released.stream().filter(line -> !offered.contains(line)).toList();
        assertEquals(List.of(), gone, ReleasedList.REMEDY);
        if (RELEASES) {
            Files.write(ReleasedList.path(file), offered);
        }
        assertFalse(list(file).isEmpty(), file + " is empty");
    }

    private static SortedSet<String> list(String file) throws IOException {
        return new TreeSet<>(ReleasedList.read(file));
    }
}
