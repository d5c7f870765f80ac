package io.gokafka.broker.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.re2j.Pattern;
import com.nimbusds.jose.jwk.JWKSet;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.feature.BuiltInFeatures;
import io.gokafka.broker.feature.contract.GroupUsage;
import io.gokafka.broker.http.HttpAnswer;
import io.gokafka.broker.registry.ReferenceOrder;
import io.gokafka.common.time.Deadline;
import io.gokafka.console.ConsoleFile;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.input.BOMInputStream;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Plugins that are modules, in a process whose boot layer holds gokafka's modules, as the image has it. */
@Tag("slow")
class PluginModulesTest {
    private static final String PROBE = """
        package probe;

        import io.gokafka.broker.plugin.Plugins;
        import java.nio.file.Path;
        import java.util.List;

        public class Main {
            public static void main(String[] arguments) {
                try {
                    Plugins plugins = Plugins.discover(List.of(Path.of(arguments[0])));
                    System.out.println("found " + plugins.storage("made").name());
                    plugins.list().forEach(info -> System.out.println(
                            info.kind().map(Object::toString).orElse("broken") + " " + info.name() + " " + info.version()));
                } catch (io.gokafka.api.config.ConfigException e) {
                    System.out.println("error " + e.getMessage());
                }
            }
        }
        """;

    @TempDir
    Path temp;

    private Path plugins;
    private Path folder;

    @BeforeEach
    void makePluginFolder() throws IOException {
        plugins = Files.createDirectory(temp.toRealPath().resolve("plugins"));
        folder = Files.createDirectory(plugins.resolve("storage-made"));
    }

    @Test
    void moduleOfItsOwnLayerUsesTheApiAndItsLibrary() throws Exception {
        writeModularPlugin("");

        assertEquals(List.of("found made", "storage made 3.1"), run());
    }

    @Test
    void moduleThatGokafkaHasItselfIsLeftOut() throws Exception {
        writeModularPlugin("");
        // A jar without a descriptor reads every module, so two of one name would be an error.
        new TestJar(temp)
                .source("lib/Library.java", "package lib; public class Library {}")
                .writeTo(folder.resolve("library.jar"));
        new TestJar(temp)
                .source("module-info.java", "module io.gokafka.api {}")
                .writeTo(folder.resolve("gokafka-api.jar"));

        assertEquals(List.of("found made", "storage made 3.1"), run());
    }

    @Test
    void explicitModuleThatOnlyAnAutomaticOneUsesIsThere() throws Exception {
        Path library = new TestJar(temp)
                .source("module-info.java", "module lib { exports lib; }")
                .source("lib/Library.java", "package lib; public class Library { public static void use() {} }")
                .writeTo(folder.resolve("library.jar"));
        new TestJar(temp)
                .source("plugin/test/TestStorage.java", TestPlugins.storageSource("made", "lib.Library.use();"))
                .service(StorageProvider.class, TestPlugins.CLASS)
                .version("1.2.3")
                .options("-classpath", TestJar.api() + File.pathSeparator + library)
                .writeTo(folder.resolve("test-plugin.jar"));

        assertEquals(List.of("found made", "storage made 1.2.3"), run());
    }

    @Test
    void moduleThatIsMissingIsNamed() throws Exception {
        Path library = new TestJar(temp)
                .source("module-info.java", "module lib { exports lib; }")
                .source("lib/Library.java", "package lib; public class Library {}")
                .writeTo(temp.resolve("library.jar"));
        writeModularPlugin("requires lib;", "--module-path", TestJar.api() + File.pathSeparator + library);

        List<String> lines = run();

        assertTrue(
                lines.getFirst().startsWith("error invalid plugin directory " + folder + ": Module lib not found"),
                lines::toString);
    }

    private void writeModularPlugin(String clause, String... options) throws IOException {
        new TestJar(temp)
                .source("module-info.java", """
                    module plugin.test {
                        requires io.gokafka.api;
                        %s
                        provides io.gokafka.api.storage.StorageProvider with plugin.test.TestStorage;
                    }
                    """.formatted(clause))
                .source("plugin/test/TestStorage.java", TestPlugins.storageSource("made", ""))
                .options("--module-version", "3.1")
                .options(options)
                .writeTo(folder.resolve("plugin.jar"));
    }

    private List<String> run() throws Exception {
        String gokafka = Stream.concat(
                        BuiltInFeatures.all().stream().map(Object::getClass),
                        Stream.<Class<?>>of(
                                BrokerConfig.class,
                                Deadline.class,
                                BOMInputStream.class,
                                ClusterAccess.class,
                                ReferenceOrder.class,
                                BrokerFeature.class,
                                HttpAnswer.class,
                                CoordinatorClock.class,
                                GroupUsage.class,
                                Plugins.class,
                                Pattern.class,
                                JWKSet.class,
                                ConsoleFile.class,
                                Gson.class,
                                Server.class,
                                HttpField.class,
                                EndPoint.class,
                                Callback.class,
                                LoggerFactory.class))
                .map(type -> TestJar.locationOf(type).toString())
                .collect(Collectors.joining(File.pathSeparator, TestJar.api() + File.pathSeparator, ""));
        String export = "io.gokafka.broker/io.gokafka.broker.plugin=probe";
        Path probe = new TestJar(temp)
                .source("module-info.java", "module probe { requires io.gokafka.broker; }")
                .source("probe/Main.java", PROBE)
                .options("--module-path", gokafka, "--add-exports", export)
                .writeTo(temp.resolve("probe.jar"));
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xshare:auto",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=io.gokafka.broker",
                        "--module-path",
                        gokafka + File.pathSeparator + probe,
                        "--add-exports",
                        export,
                        "--module",
                        "probe/probe.Main",
                        plugins.toString())
                .redirectError(temp.resolve("stderr").toFile())
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor(60, TimeUnit.SECONDS));
        assertEquals(0, process.exitValue(), () -> output + "\n" + stderr());
        return output.lines().toList();
    }

    private String stderr() {
        try {
            return Files.readString(temp.resolve("stderr"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
