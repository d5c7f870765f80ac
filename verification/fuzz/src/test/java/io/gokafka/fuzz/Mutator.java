package io.gokafka.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;

/** Changes inputs in the ways that parsers get wrong: numbers at their limits, cuts, and parts that repeat very often. For one thread. */
final class Mutator {
    /** Large enough for quadratic time and deep recursion to show. */
    static final int LARGEST = 256 << 10;

    private static final int ONE_LARGE_IN = 100;

    private static final long[] NUMBERS = {
        0,
        1,
        2,
        -1,
        -2,
        127,
        128,
        255,
        1000,
        32_767,
        32_768,
        65_535,
        1 << 24,
        1 << 28,
        Integer.MAX_VALUE - 16,
        Integer.MAX_VALUE,
        Integer.MIN_VALUE,
        1L << 32,
        999_999_999_999_999_999L,
        Long.MAX_VALUE,
        Long.MIN_VALUE
    };

    private static final int[] CHARACTERS = "\0\1\t\n\r \"#$%'()*+,-./:;=?@[\\]^{|}09aZ\u00e9\u2028\ufeff\ud83d\ude00"
            .codePoints()
            .toArray();

    private final Random random;
    private final List<byte[]> samples;
    private final List<byte[]> words;
    private final boolean isText;

    Mutator(Random random, List<byte[]> samples, List<byte[]> words, boolean isText) {
        this.random = random;
        this.samples = samples;
        this.words = words;
        this.isText = isText;
    }

    /** A changed copy. */
    byte[] mutate(byte[] input) {
        byte[] bytes = input;
        do {
            bytes = once(bytes);
        } while (random.nextInt(3) == 0);
        return random.nextInt(ONE_LARGE_IN) == 0 ? inflate(bytes) : bytes;
    }

    private byte[] once(byte[] in) {
        int at = random.nextInt(in.length + 1);
        int span = span(in, at);
        return switch (random.nextInt(12)) {
            case 0 -> changeByte(in, at, b -> b ^ (1 << random.nextInt(8)));
            case 1 -> changeByte(in, at, b -> b + random.nextInt(-4, 5));
            case 2 -> changeByte(in, at, _ -> random.nextInt());
            case 3, 4, 5 -> overwrite(in, at, token());
            case 6 -> replace(in, at, Math.min(random.nextInt(2), in.length - at), token());
            case 7 -> replace(in, at, span, new byte[0]);
            case 8 -> Arrays.copyOf(in, at);
            case 9 -> replace(in, at, 0, Arrays.copyOfRange(in, at, at + span));
            case 10 -> replace(in, at, span, partOfSample());
            default -> replace(in, at, 0, words.isEmpty() ? token() : pick(words));
        };
    }

    /** Repeats a part, a word or all of the input. */
    private byte[] inflate(byte[] in) {
        int at = random.nextInt(in.length + 1);
        byte[] part = switch (random.nextInt(4)) {
            case 0 -> in;
            case 1 -> words.isEmpty() ? token() : pick(words);
            default -> Arrays.copyOfRange(in, at, at + span(in, at));
        };
        int times = (LARGEST >> random.nextInt(3)) / Math.max(1, part.length);
        return replace(in, at, 0, Bytes.repeat(part, times));
    }

    /** The length of a part; mostly short. */
    private int span(byte[] in, int at) {
        return Math.min(in.length - at, 1 + random.nextInt(1 << random.nextInt(8)));
    }

    private byte[] partOfSample() {
        byte[] sample = pick(samples);
        int at = random.nextInt(sample.length + 1);
        return Arrays.copyOfRange(sample, at, at + span(sample, at));
    }

    /** A number or a character, in one of the encodings that the formats have. */
    private byte[] token() {
        long number = NUMBERS[random.nextInt(NUMBERS.length)];
        if (isText) {
            String character = Character.toString(CHARACTERS[random.nextInt(CHARACTERS.length)]);
            return (random.nextInt(3) == 0 ? Long.toString(number) : character).getBytes(UTF_8);
        }
        byte[] bigEndian = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        return switch (random.nextInt(4)) {
            case 0 -> varint(random.nextBoolean() ? number : (number << 1) ^ (number >> 63));
            case 1 -> Arrays.copyOfRange(bigEndian, Integer.BYTES, Long.BYTES);
            default -> Arrays.copyOfRange(bigEndian, Long.BYTES - (1 << random.nextInt(4)), Long.BYTES);
        };
    }

    private static byte[] varint(long number) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        long rest = number;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
        return out.toByteArray();
    }

    private byte[] pick(List<byte[]> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static byte[] changeByte(byte[] in, int at, IntUnaryOperator change) {
        return at == in.length ? in.clone() : overwrite(in, at, new byte[] {(byte) change.applyAsInt(in[at])});
    }

    private static byte[] overwrite(byte[] in, int at, byte[] with) {
        return replace(in, at, Math.min(with.length, in.length - at), with);
    }

    static byte[] replace(byte[] in, int at, int length, byte[] with) {
        return Bytes.join(Arrays.copyOf(in, at), with, Arrays.copyOfRange(in, at + length, in.length));
    }
}
