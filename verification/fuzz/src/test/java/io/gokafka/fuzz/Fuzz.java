package io.gokafka.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Describes the fuzz test of one parser, and runs it. {@link Judge} has the rules for each input, {@link Campaign} has the system properties.
 *
 * {@snippet :
 * Fuzz.of("raft-message", MessageCodec::decode)
 *         .refusesWith(IOException.class)
 *         .writesWith(MessageCodec::encode)
 *         .values(messages)
 *         .run();
 * }
 *
 * <p>For one thread.
 *
 * @param <T> what the parser returns. An empty {@link java.util.Optional} counts as a refusal
 */
public final class Fuzz<T> {
    /** A parser. It may keep and change its input. */
    public interface Parser<I, T> {
        T parse(I input) throws Exception;
    }

    /** Writes what a parser has returned. */
    public interface Writer<T> {
        byte[] write(T value) throws Exception;
    }

    final String name;
    final Parser<byte[], T> parser;
    final List<Class<? extends Exception>> refusals = new ArrayList<>();
    final List<byte[]> samples = new ArrayList<>();
    final List<byte[]> found = new ArrayList<>();
    final List<byte[]> invalid = new ArrayList<>();
    final List<byte[]> words = new ArrayList<>();
    UnaryOperator<byte[]> repair = bytes -> bytes;

    @Nullable Writer<T> writer;

    Function<T, Object> content = value -> value;
    long fixedBytes = 1 << 20;
    int inputs = 2000;
    boolean isText;

    private Fuzz(String name, Parser<byte[], T> parser) {
        this.name = name;
        this.parser = parser;
    }

    /** A parser of bytes. The name is unique, and becomes part of a file name. */
    public static <T> Fuzz<T> of(String name, Parser<byte[], T> parser) {
        return new Fuzz<>(name, parser);
    }

    /** A parser of text, which gets each input decoded as UTF-8. */
    public static <T> Fuzz<T> ofText(String name, Parser<String, T> parser) {
        return Fuzz.<T>of(name, bytes -> parser.parse(new String(bytes, UTF_8))).asText();
    }

    /** The format is text: the mutations prefer characters and decimal numbers. */
    public Fuzz<T> asText() {
        isText = true;
        return this;
    }

    /** Adds an exception by which the parser refuses an input. Subclasses count too. */
    public Fuzz<T> refusesWith(Class<? extends Exception> refusal) {
        refusals.add(refusal);
        return this;
    }

    /** Each result must survive being written and parsed again. */
    public Fuzz<T> writesWith(Writer<T> writer) {
        this.writer = writer;
        return this;
    }

    /** As {@link #writesWith(Writer)}, for results that are no values. Their content is compared. */
    public Fuzz<T> writesWith(Writer<T> writer, Function<T, Object> content) {
        this.content = content;
        return writesWith(writer);
    }

    /** Adds valid inputs, from which the mutations start. Their bytes must be the same in each run. */
    public Fuzz<T> samples(Collection<byte[]> valid) {
        samples.addAll(valid);
        return this;
    }

    /** Adds valid inputs as text. */
    public Fuzz<T> samples(String... valid) {
        return samples(utf8(valid));
    }

    /** Adds valid inputs by writing values. {@link #writesWith} comes first. */
    public Fuzz<T> values(Collection<? extends T> valid) throws Exception {
        if (writer == null) {
            throw new IllegalStateException("call writesWith before values");
        }
        for (T value : valid) {
            samples.add(writer.write(value));
        }
        return this;
    }

    /** Adds words of the format, which the mutations insert. */
    public Fuzz<T> words(String... texts) {
        words.addAll(utf8(texts));
        return this;
    }

    /** Sets lengths and checksums right after most mutations, so that the input gets inside the parser. The function may change its argument. */
    public Fuzz<T> repairsWith(UnaryOperator<byte[]> repair) {
        this.repair = repair;
        return this;
    }

    /** Keeps an input that once showed a fault, and that the parser must refuse. */
    public Fuzz<T> refuses(byte[] input) {
        invalid.add(input);
        return this;
    }

    /** As {@link #refuses(byte[])}, for text. */
    public Fuzz<T> refuses(String input) {
        return refuses(input.getBytes(UTF_8));
    }

    /** Keeps an input that once showed a fault, and that the parser may accept or refuse. */
    public Fuzz<T> found(byte[] input) {
        found.add(input);
        return this;
    }

    /** Raises the memory that the parser may allocate whatever the size of its input. The default is 1 MiB. */
    public Fuzz<T> mayAllocateMiB(int mebibytes) {
        fixedBytes = (long) mebibytes << 20;
        return this;
    }

    /** Sets the number of mutated inputs of a short run. The default is 2,000. With 0, no run mutates. */
    public Fuzz<T> inputs(int count) {
        inputs = count;
        return this;
    }

    /** Runs the test; throws {@link AssertionError} with the seed and the shrunk inputs when the parser has faults. */
    public void run() throws InterruptedException {
        new Campaign<>(this, System.getProperties()).run();
    }

    private static List<byte[]> utf8(String... texts) {
        return List.of(texts).stream().map(text -> text.getBytes(UTF_8)).toList();
    }
}
