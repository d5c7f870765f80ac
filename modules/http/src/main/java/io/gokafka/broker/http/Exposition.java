package io.gokafka.broker.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Writes Prometheus' text format 0.0.4, or OpenMetrics 1.0. A family is begun, and then its samples are added. Samples whose number clients
 * choose go through {@link #addEach}, so a large page is never in memory. For one thread at a time.
 */
public final class Exposition {
    private static final int PART_CHARS = 128 << 10;
    private static final Pattern SPELLED_OUT = Pattern.compile("\\\\u[0-9a-f]{4}");

    /** What is still to be written, in order. A step writes a little, and returns false when it has finished. */
    private final Queue<BooleanSupplier> steps = new ArrayDeque<>();

    private final StringBuilder text = new StringBuilder();
    private final boolean openMetrics;
    private String name = "";

    public Exposition(boolean openMetrics) {
        this.openMetrics = openMetrics;
    }

    public Exposition gauge(String family, String help) {
        return begin(family, family, "gauge", help);
    }

    /** The name ends with {@code _total}. */
    public Exposition counter(String family, String help) {
        return begin(openMetrics ? family.substring(0, family.lastIndexOf('_')) : family, family, "counter", help);
    }

    public Exposition untyped(String family, String help) {
        return begin(family, family, openMetrics ? "unknown" : "untyped", help);
    }

    public Exposition histogram(String family, String help) {
        return begin(family, family, "histogram", help);
    }

    private Exposition begin(String family, String ofSamples, String type, String help) {
        name = ofSamples;
        text.append("# HELP " + family + " " + help + "\n# TYPE " + family + " " + type + "\n");
        return this;
    }

    /** Adds a sample; {@code labels} are names and values in turn. */
    public void add(Number value, String... labels) {
        part("", value, labels);
    }

    /** The same under the family's name with a suffix. */
    public void part(String suffix, Number value, String... labels) {
        text.append(name).append(suffix);
        for (int i = 0; i < labels.length; i += 2) {
            text.append(i == 0 ? '{' : ',').append(labels[i]).append("=\"");
            appendLabel(labels[i + 1]);
            text.append('"');
        }
        text.append(labels.length == 0 ? " " : "} ");
        if (value.doubleValue() == (double) value.longValue()) {
            text.append(value.longValue());
        } else {
            text.append(value.doubleValue());
        }
        text.append('\n');
    }

    private void appendLabel(String value) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '\n') {
                text.append("\\n");
            } else if (actsOnTerminal(c) || (c == '\\' && looksSpelledOut(value, i))) {
                text.append("\\\\u").append(HexFormat.of().toHexDigits(c));
            } else if (c == '\\' || c == '"') {
                text.append('\\').append(c);
            } else {
                text.append(c);
            }
        }
    }

    /** Control characters, Unicode's line breaks, and the characters that turn text around. The formats have no escapes for them. */
    private static boolean actsOnTerminal(char c) {
        return Character.isISOControl(c) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
    }

    /** Such a backslash is spelled out too, so that two names never get the same series. */
    private static boolean looksSpelledOut(String value, int backslash) {
        return SPELLED_OUT.matcher(value).region(backslash, value.length()).lookingAt();
    }

    /**
     * Adds the samples of many items to the current family, later, while the page is sent.
     *
     * @param items must not change any more
     * @param samples calls {@link #add} a few times for one item
     */
    public <T> void addEach(Iterable<T> items, Consumer<T> samples) {
        queueText();
        String family = name;
        Iterator<T> left = items.iterator();
        steps.add(() -> {
            name = family;
            if (left.hasNext()) {
                samples.accept(left.next());
            }
            return left.hasNext();
        });
    }

    private void queueText() {
        String written = takeText();
        steps.add(() -> {
            text.append(written);
            return false;
        });
    }

    private String takeText() {
        String written = text.toString();
        text.setLength(0);
        return written;
    }

    /**
     * Ends the page. A large page is streamed.
     *
     * @param itemBytes about how much memory the items of {@link #addEach} keep in use
     */
    public HttpAnswer toAnswer(long itemBytes) {
        String type = openMetrics ? "application/openmetrics-text; version=1.0.0" : "text/plain; version=0.0.4";
        text.append(openMetrics ? "# EOF\n" : "");
        queueText();
        BodyParts parts = new Parts(itemBytes);
        byte[] first = parts.next();
        return new HttpAnswer(
                HttpAnswer.OK,
                type + "; charset=utf-8",
                first,
                Map.of(),
                Optional.of(parts).filter(BodyParts::hasNext));
    }

    private final class Parts implements BodyParts {
        private final long itemBytes;

        Parts(long itemBytes) {
            this.itemBytes = itemBytes;
        }

        @Override
        public boolean hasNext() {
            return !steps.isEmpty();
        }

        @Override
        public byte[] next() {
            while (hasNext() && text.length() < PART_CHARS) {
                if (!steps.element().getAsBoolean()) {
                    steps.remove();
                }
            }
            return takeText().getBytes(UTF_8);
        }

        @Override
        public long heldBytes() {
            return itemBytes + 3L * PART_CHARS;
        }
    }
}
