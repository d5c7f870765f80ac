package io.gokafka.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs brokers in one child process, which serves this JVM for its lifetime. The child exits when its standard input closes, so it also
 * exits if this JVM is killed. The class {@code HostProcess} of the module {@code io.gokafka.launcher} defines the lines on the pipes.
 */
final class ProcessHost implements Host {
    /** These options are meant for the test's JVM: agents, a debugger's port, a garbage collector. */
    private static final List<String> TEST_OPTIONS = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private static final int KEPT_CHARACTERS = 4000;

    private final Process process;
    private final Map<String, CompletableFuture<List<String>>> calls = new ConcurrentHashMap<>();
    private final AtomicLong lastCall = new AtomicLong();
    private final StringBuilder lastOutput = new StringBuilder();
    private volatile boolean hasEnded;

    private ProcessHost(Process process) {
        this.process = process;
    }

    /** Starts the child on gokafka's image, which has the broker's modules. */
    static ProcessHost onImage(Path image, Path broker) {
        return start(image, List.of("-XX:AOTCache=" + image.resolve("lib/gokafka-server.aot")), broker);
    }

    /** Starts the child on a Java installation. */
    static ProcessHost onJdk(Path home, Path broker) {
        return start(
                home,
                List.of(
                        "--module-path=" + broker.resolve("boot"),
                        "--add-modules=ALL-DEFAULT,ALL-MODULE-PATH",
                        "--enable-native-access=io.gokafka.broker,com.github.luben.zstd_jni,org.xerial.snappy"),
                broker);
    }

    private static ProcessHost start(Path home, List<String> options, Path broker) {
        List<String> command = new ArrayList<>(List.of(home.resolve("bin/java").toString()));
        command.addAll(options);
        // Test brokers are short-lived, so the optimizing compiler would only take cores away from the test.
        command.addAll(List.of(
                "-Xlog:disable",
                "-Xmx1g",
                "-Xms64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dio.netty.jfr.enabled=false",
                "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
                "-m",
                "io.gokafka.cli/io.gokafka.cli.TestHostMain",
                broker.toString()));
        ProcessBuilder builder = new ProcessBuilder(command);
        TEST_OPTIONS.forEach(builder.environment()::remove);
        ProcessHost host;
        try {
            host = new ProcessHost(builder.start());
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
        host.awaitGreeting();
        return host;
    }

    private void awaitGreeting() {
        CompletableFuture<List<String>> greeting = new CompletableFuture<>();
        calls.put("0", greeting);
        ClassLoader jdk = ClassLoader.getPlatformClassLoader();
        CompletableFuture<Void> errorsRead = new CompletableFuture<>();
        Host.startThread("gokafka-test-errors", jdk, () -> {
            read(process.getErrorStream(), this::keep);
            errorsRead.complete(null);
        });
        Host.startThread("gokafka-test-answers", jdk, () -> {
            read(process.getInputStream(), this::answer);
            errorsRead.join();
            hasEnded = true;
            calls.values().forEach(call -> call.completeExceptionally(ended()));
        });
        try {
            Host.await(greeting);
        } catch (IllegalStateException e) {
            process.destroyForcibly();
            throw e;
        }
    }

    @Override
    public List<String> call(List<String> command) {
        String number = Long.toString(lastCall.incrementAndGet());
        CompletableFuture<List<String>> answer = new CompletableFuture<>();
        calls.put(number, answer);
        try {
            if (hasEnded) {
                throw ended();
            }
            send(number + " "
                    + command.stream()
                            .map(word -> URLEncoder.encode(word, UTF_8))
                            .collect(Collectors.joining(" ")));
            return Host.await(answer);
        } catch (IOException e) {
            throw ended();
        } finally {
            calls.remove(number);
        }
    }

    @Override
    public boolean isAlive() {
        return !hasEnded && process.isAlive();
    }

    private synchronized void send(String line) throws IOException {
        OutputStream commands = process.getOutputStream();
        commands.write((line + "\n").getBytes(UTF_8));
        commands.flush();
    }

    /** A line that is not a response to a call comes from the child's JVM itself. */
    private void answer(String line) {
        String[] words = line.split(" ", -1);
        CompletableFuture<List<String>> call = calls.remove(words[0]);
        if (call == null) {
            keep(line);
        } else {
            call.complete(Arrays.stream(words, 1, words.length)
                    .map(word -> URLDecoder.decode(word, UTF_8))
                    .toList());
        }
    }

    private void read(InputStream stream, Consumer<String> reader) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream, UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                reader.accept(line);
            }
        } catch (IOException e) {
            keep(e.toString());
        }
    }

    private void keep(String line) {
        synchronized (lastOutput) {
            lastOutput.append('\n').append(line);
            lastOutput.delete(0, Math.max(0, lastOutput.length() - KEPT_CHARACTERS));
        }
    }

    private IllegalStateException ended() {
        synchronized (lastOutput) {
            return new IllegalStateException("the test broker process (" + process.pid() + ") exited"
                    + (lastOutput.isEmpty() ? "" : "; last output:" + lastOutput));
        }
    }
}
