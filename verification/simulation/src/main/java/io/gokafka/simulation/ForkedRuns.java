package io.gokafka.simulation;

import io.gokafka.simulation.invariant.Violation;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Runs seeds in a JVM of its own. Simulations in one JVM share the JDK's locks. A simulated thread that waits for such a lock leaves
 * simulated time, and its run cannot be repeated.
 *
 * <p>The child reads commands from its standard input, and ends when that input ends. For one thread.
 */
final class ForkedRuns implements Runs, AutoCloseable {
    private static final int RUN = 1;
    private static final int TRACE = 2;

    private final Process process;
    private final DataOutputStream commands;
    private final DataInputStream answers;

    /** Starts a JVM with the options and the class path of this JVM. The kind is an enum, so that the child finds the kind by name. */
    ForkedRuns(Enum<? extends Supplier<Runs>> kind) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        // The JVM's own messages must not get between the answers.
        command.addAll(List.of("-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Xlog:all=warning:stderr"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), ForkedRuns.class.getName()));
        command.addAll(List.of(kind.getDeclaringClass().getName(), kind.name()));
        try {
            process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        commands = new DataOutputStream(process.getOutputStream());
        answers = new DataInputStream(process.getInputStream());
    }

    @Override
    public Simulation.Result run(long seed, Engine engine) {
        try {
            commands.write(RUN);
            commands.writeLong(seed);
            commands.writeUTF(engine.name());
            commands.flush();
            if (!answers.readBoolean()) {
                throw new Violation(readText());
            }
            return new Simulation.Result(answers.readLong(), answers.readLong(), answers.readLong());
        } catch (IOException e) {
            throw new UncheckedIOException("the process of seed " + seed + " has ended", e);
        }
    }

    @Override
    public String trace() {
        try {
            commands.write(TRACE);
            commands.flush();
            return readText();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String readText() throws IOException {
        return new String(answers.readNBytes(answers.readInt()), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /** The child. Its arguments are the class and the name of the kind. */
    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        DataInputStream in = new DataInputStream(System.in);
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(System.out));
        System.setOut(System.err);
        Runs runs =
                (Runs) ((Supplier<?>) Class.forName(args[0]).getField(args[1]).get(null)).get();
        for (int command = in.read(); command >= 0; command = in.read()) {
            if (command == RUN) {
                answer(runs, in.readLong(), Engine.valueOf(in.readUTF()), out);
            } else {
                writeText(runs.trace(), out);
            }
            out.flush();
        }
    }

    private static void answer(Runs runs, long seed, Engine engine, DataOutputStream out) throws IOException {
        try {
            Simulation.Result result = runs.run(seed, engine);
            out.writeBoolean(true);
            out.writeLong(result.hash());
            out.writeLong(result.events());
            out.writeLong(result.committed());
        } catch (Violation violation) {
            StringWriter stack = new StringWriter();
            violation.printStackTrace(new PrintWriter(stack));
            out.writeBoolean(false);
            writeText(violation.getMessage() + "\n" + stack, out);
        }
    }

    private static void writeText(String text, DataOutputStream out) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
