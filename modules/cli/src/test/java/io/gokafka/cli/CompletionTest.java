package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.cli.args.Flag;
import io.gokafka.cli.command.CommandSpec;
import io.gokafka.cli.command.Commands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Completion in a real bash, against a fake gokafka that knows two topics. */
@Timeout(60)
class CompletionTest {
    @TempDir
    private Path folder;

    @Test
    void bashCompletesCommandsFlagsValuesFilesAndTopics() throws Exception {
        Files.writeString(folder.resolve("data file.txt"), "");
        Files.createDirectory(folder.resolve("data"));

        assertEquals(List.of("topics"), completed("to"));
        assertEquals(List.of("delete", "delete-records", "describe"), completed("topics", "de"));
        assertEquals(List.of("--partitions"), completed("topics", "create", "x", "--par"));
        assertEquals(List.of("leader"), completed("produce", "--acks", "l"));
        assertEquals(List.of("json", "text"), completed("topics", "list", "--output", "=", ""));
        assertEquals(List.of("data", "data file.txt"), completed("produce", "--file", "da"));
        assertEquals(List.of("data"), completed("storage", "inspect", "da"));
        assertEquals(List.of("orders"), completed("consume", "o"));
        assertEquals(List.of("orders", "payments"), completed("topics", "describe", ""));
        assertEquals(List.of(), completed("topics", "create", ""));
        assertEquals(List.of("bash", "fish", "zsh"), completed("completion", ""));
    }

    @Test
    void everyScriptHasEveryCommandAndFlag() {
        for (String shell : List.of("bash", "zsh", "fish")) {
            String script = Shell.alone().run("completion", shell).out();
            for (CommandSpec spec : Commands.all()) {
                assertTrue(script.contains(spec.name()), shell + " " + spec.name());
                for (Flag flag : spec.flags()) {
                    assertTrue(script.contains(flag.name().substring(2)), shell + " " + flag.name());
                }
            }
        }
    }

    /** What bash offers for the last word. */
    private List<String> completed(String... words) throws IOException, InterruptedException {
        Path gokafka = folder.resolve("gokafka");
        Files.writeString(gokafka, """
                #!/bin/bash
                [[ $1 == topics && $2 == list ]] && printf 'TOPIC     PARTITIONS\\norders             1\\npayments           1\\n'
                """);
        assertTrue(gokafka.toFile().setExecutable(true));
        Path script = folder.resolve("completion.bash");
        Files.writeString(script, Shell.alone().run("completion", "bash").out());
        List<String> command = new ArrayList<>(List.of("bash", "-c", """
                source "$0"; COMP_WORDS=(./gokafka "$@"); COMP_CWORD=$#; _gokafka
                [[ ${#COMPREPLY[@]} -eq 0 ]] || printf '%s\\n' "${COMPREPLY[@]}"
                """, script.toString()));
        command.addAll(List.of(words));
        Process bash = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String text = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, bash.waitFor(), text);
        return text.lines().sorted().toList();
    }
}
