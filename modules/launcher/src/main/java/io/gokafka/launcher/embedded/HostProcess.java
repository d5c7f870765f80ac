package io.gokafka.launcher.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Runs a {@link TestHost} in a child process of the test's JVM. Each line of standard input has a call number and a command, and the
 * response is a line of standard output with the same number. Words are URL-encoded and separated by spaces. The line {@code 0 ok}
 * announces that the host is running.
 *
 * <p>The process exits when its standard input ends, so it does not outlive a killed parent.
 */
public final class HostProcess {
    private HostProcess() {}

    /** Serves commands until standard input ends, and then exits the JVM. {@code home} contains {@code plugins}. */
    public static void run(Path home) {
        PrintStream answers = System.out;
        System.setOut(System.err);
        TestHost host = new TestHost(home);
        answers.println("0 ok");
        answers.flush();
        try (BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                List<String> words = decode(line);
                Thread.ofPlatform().daemon().name("gokafka-test-command").start(() -> {
                    answers.println(words.getFirst() + " " + encode(host.apply(words.subList(1, words.size()))));
                    answers.flush();
                });
            }
        } catch (IOException e) {
            System.err.println("cannot read commands from the test process: " + e.getMessage());
        } finally {
            System.exit(0);
        }
    }

    private static List<String> decode(String line) {
        return Arrays.stream(line.split(" ", -1))
                .map(word -> URLDecoder.decode(word, UTF_8))
                .toList();
    }

    private static String encode(List<String> words) {
        return words.stream().map(word -> URLEncoder.encode(word, UTF_8)).collect(Collectors.joining(" "));
    }
}
