package io.gokafka.cli.manifest;

import io.gokafka.api.config.Quantities;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.text.Amounts;
import io.gokafka.common.text.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/** Builds a file's values from the parser's events, with limits on size and depth. Single use; throws {@link CliException}. */
final class YamlReader {
    static final int MAX_BYTES = 8 << 20;
    static final int MAX_DEPTH = 16;

    /** An alias counts as all the values that it expands to. */
    static final int MAX_VALUES = 1_000_000;

    private static final Pattern NULL = Pattern.compile("|~|null|Null|NULL");

    /** A no-break or zero-width space where YAML needs a plain one, as in text copied from a web page. */
    private static final Pattern FALSE_BLANK =
            Pattern.compile("(?:^|[-:,\\[{]) *+[\\p{Zs}\\u200B&&[^ ]]|[\\p{Zs}\\u200B&&[^ ]] *+(?::|$)");

    private static final String FALSE_BLANK_ADVICE =
            "the line contains a non-breaking space or similar character, which YAML does not treat as whitespace; retype the spaces";

    private record Anchored(Yaml value, int size) {}

    private final String file;
    private final Parser parser;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private int values;

    private YamlReader(String file, String text) {
        this.file = file;
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(MAX_BYTES)
                .setBufferSize(64 << 10)
                .build();
        parser = new ParserImpl(settings, new StreamReader(settings, text));
    }

    /** {@code file} names the input in error messages. */
    static Yaml read(String file, InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw CliException.usage(file + " is larger than " + Quantities.bytesText(MAX_BYTES)
                    + "; split the file; nothing was changed");
        }
        String text = TextFiles.reader(new ByteArrayInputStream(bytes), file)
                .readAllAsString()
                .replace("\r\n", "\n")
                .replace('\r', '\n');
        try {
            return new YamlReader(file, text).document();
        } catch (MarkedYamlEngineException e) {
            rejectFalseBlanks(text, place(file, e.getProblemMark()));
            throw place(file, e.getProblemMark())
                    .error("invalid YAML: " + e.getProblem()
                            + e.getContextMark()
                                    .map(mark -> ", in the element starting on line " + (mark.getLine() + 1))
                                    .orElse("")
                            + "; indent with spaces, and quote values that contain special characters such as *");
        } catch (ReaderException e) {
            int line = 1
                    + (int) text.codePoints()
                            .takeWhile(StreamReader::isPrintable)
                            .filter(c -> c == '\n')
                            .count();
            throw new Place(file, line).error("YAML does not allow control characters");
        } catch (YamlEngineException e) {
            throw CliException.usage(file + " is not valid YAML: " + e.getMessage());
        }
    }

    /** The parser notices such a space only at the next key, and does not name the cause. */
    private static void rejectFalseBlanks(String text, Place problem) {
        Iterator<String> lines = text.lines().limit(problem.line()).iterator();
        for (int number = 1; lines.hasNext(); number++) {
            String syntax = lines.next().replaceAll("\"[^\"]*+\"|'[^']*+'|#.*", "x");
            if (FALSE_BLANK.matcher(syntax).find()) {
                throw new Place(problem.file(), number).error(FALSE_BLANK_ADVICE);
            }
        }
    }

    private Yaml document() {
        Yaml root = new Yaml.Nothing(new Place(file, 1));
        while (parser.hasNext()) {
            if (parser.next() instanceof DocumentStartEvent) {
                Yaml next = value(0);
                if (root instanceof Yaml.Nothing) {
                    root = next;
                } else if (!(next instanceof Yaml.Nothing)) {
                    throw next.place()
                            .error(
                                    "the file must contain a single document; remove the '---' line, or apply each document separately");
                }
            }
        }
        return root;
    }

    private Yaml value(int depth) {
        NodeEvent event = (NodeEvent) parser.next();
        Place place = place(file, event.getStartMark());
        if (depth > MAX_DEPTH) {
            throw place.error("values are nested more than " + MAX_DEPTH + " levels deep");
        }
        if (event instanceof AliasEvent alias) {
            Anchored known = anchors.get(alias.getAlias().getValue());
            if (known == null) {
                throw place.error(
                        "undefined anchor &" + alias.getAlias().getValue() + "; quote values that start with *");
            }
            count(known.size(), place);
            return known.value();
        }
        int before = values;
        count(1, place);
        Yaml value = switch (event) {
            case ScalarEvent scalar -> scalar(place, scalar);
            case SequenceStartEvent _ -> sequence(place, depth);
            default -> mapping(place, depth);
        };
        event.getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), new Anchored(value, values - before)));
        return value;
    }

    private void count(int more, Place place) {
        values += more;
        if (values > MAX_VALUES) {
            throw place.error("a file may contain at most " + Amounts.plural(MAX_VALUES, "value")
                    + ", including those expanded from aliases; split the file");
        }
    }

    private static Yaml scalar(Place place, ScalarEvent scalar) {
        if (scalar.getValue().indexOf('\uFFFD') >= 0) {
            throw place.error("the text is not valid UTF-8; save the file as UTF-8");
        }
        if (scalar.getTag().filter(tag -> tag.startsWith("!")).isPresent()) {
            throw place.error("tags such as " + scalar.getTag().get() + " are not supported; use a plain value");
        }
        if (scalar.isPlain() && FALSE_BLANK.matcher(scalar.getValue()).find()) {
            throw place.error(FALSE_BLANK_ADVICE);
        }
        boolean mayBeNull = scalar.getTag().map(tag -> tag.endsWith(":null")).orElse(scalar.isPlain());
        return mayBeNull && NULL.matcher(scalar.getValue()).matches()
                ? new Yaml.Nothing(place)
                : new Yaml.Text(place, scalar.getValue());
    }

    private Yaml sequence(Place place, int depth) {
        List<Yaml> items = new ArrayList<>();
        while (!parser.checkEvent(Event.ID.SequenceEnd)) {
            items.add(value(depth + 1));
        }
        parser.next();
        return new Yaml.Sequence(place, items);
    }

    private Yaml mapping(Place place, int depth) {
        SequencedMap<String, Yaml.Entry> entries = new LinkedHashMap<>();
        while (!parser.checkEvent(Event.ID.MappingEnd)) {
            Yaml key = key(depth + 1);
            Yaml.Entry earlier = entries.put(key.text(), new Yaml.Entry(key.place(), key.text(), value(depth + 1)));
            if (earlier != null) {
                throw key.place()
                        .error("duplicate key '" + key.text() + "', first defined on line "
                                + earlier.place().line() + "; remove one of them");
            }
        }
        parser.next();
        Stream.ofNullable(entries.remove("<<"))
                .flatMap(merge -> merge.value().items().stream())
                .flatMap(map -> map.entries().stream())
                .forEach(entry -> entries.putIfAbsent(entry.key(), entry));
        return new Yaml.Mapping(place, entries);
    }

    /** A key is a name, so a topic may be called null. */
    private Yaml key(int depth) {
        Event event = parser.peekEvent();
        Yaml key = value(depth);
        return event instanceof ScalarEvent scalar && scalar.getValue().equalsIgnoreCase("null")
                ? new Yaml.Text(key.place(), scalar.getValue())
                : key;
    }

    private static Place place(String file, Optional<Mark> mark) {
        return new Place(file, mark.map(Mark::getLine).orElse(0) + 1);
    }
}
