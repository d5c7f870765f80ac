package io.gokafka.cli;

import static java.util.function.Predicate.not;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.cli.args.Flag;
import io.gokafka.cli.command.Chapter;
import io.gokafka.cli.command.CommandSpec;
import io.gokafka.cli.command.Commands;
import io.gokafka.cli.command.Help;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Markdown;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The reference matches the commands' declarations. With {@code -Dgokafka.docs.write=true}, the test rewrites the page. */
class CommandReferenceTest {
    private static final Path PAGE = Path.of("../../docs/reference/cli.md");
    private static final String MARKER =
            "<!-- The rest is generated from the commands' classes. See \"Add a command\" in docs/development/extending.md. -->\n";
    private static final int LONG_TABLE = 5;
    private static final String FLAG = "--[a-z][a-z0-9-]*";

    /** The parts of a flag's description to format as code: quoted text, flags, and words that Markdown would change. */
    private static final Pattern CODE = Pattern.compile("(?<![\\w'])'[^']*'(?!\\w)|" + FLAG + "|\\S*[\\\\*<]\\S*");

    @Test
    void pageHasWhatTheCommandsDeclare() throws IOException {
        String expected = introduction() + MARKER + chapters();
        if (Boolean.getBoolean("gokafka.docs.write")) {
            Files.writeString(PAGE, expected);
        }
        assertIterableEquals(
                expected.lines().toList(), Files.readAllLines(PAGE), "run this test with -Dgokafka.docs.write=true");
    }

    @Test
    void introductionHasEachCommonFlagAndExitCode() throws IOException {
        String text = introduction();
        allFlags().filter(Flag::isCommon).forEach(flag -> assertTrue(text.contains("| `" + flag.name()), flag.name()));
        for (ExitCode exit : ExitCode.values()) {
            assertTrue(text.contains("| " + exit.code() + " | "), exit.toString());
        }
    }

    @Test
    void pageNamesNoFlagThatDoesNotExist() throws IOException {
        List<String> flags = allFlags().flatMap(flag -> flag.names().stream()).toList();

        Pattern.compile("`(" + FLAG + ")")
                .matcher(introduction() + chapters())
                .results()
                .forEach(match -> assertTrue(flags.contains(match.group(1)), match.group(1)));
    }

    private static Stream<Flag> allFlags() {
        return Commands.all().stream().flatMap(spec -> spec.flags().stream());
    }

    /** The part of the page that is not generated. */
    private static String introduction() throws IOException {
        String page = Files.readString(PAGE);
        assertTrue(page.contains(MARKER), PAGE + " needs the line " + MARKER);
        return page.substring(0, page.indexOf(MARKER));
    }

    private static String chapters() {
        StringBuilder text = new StringBuilder();
        for (Chapter chapter : Chapter.values()) {
            text.append("\n## ").append(chapter.title()).append('\n').append(prose(chapter.introduction()));
            Commands.all().stream()
                    .filter(spec -> spec.chapter() == chapter)
                    .forEach(spec -> text.append(section(spec)));
        }
        return text.toString();
    }

    private static String section(CommandSpec spec) {
        String summary = spec.arguments().isEmpty()
                ? Help.sentence(spec.summary())
                : "`" + spec.name() + " " + spec.arguments() + "`: " + spec.summary() + ".\n";
        return "\n### `" + spec.name() + "`\n\n" + summary + "\n"
                + String.join("\n", spec.examples()).indent(4) + flags(spec) + prose(spec.details());
    }

    /** A command that has all the flags of an earlier one links to it, and lists only its additional flags. */
    private static String flags(CommandSpec spec) {
        List<String> own = rows(spec);
        Optional<CommandSpec> earlier = Commands.all().stream()
                .takeWhile(other -> !other.name().equals(spec.name()))
                .filter(other -> other.chapter() == spec.chapter())
                .filter(other -> rows(other).size() >= LONG_TABLE && own.containsAll(rows(other)))
                .findFirst();
        if (earlier.isEmpty()) {
            return table(own);
        }
        String name = earlier.get().name();
        List<String> further =
                own.stream().filter(not(rows(earlier.get())::contains)).toList();
        return "\nThe command takes the flags of [`" + name + "`](#" + name.replace(' ', '-') + ")"
                + (further.isEmpty() ? ".\n" : ", and also:\n") + table(further);
    }

    private static String table(List<String> rows) {
        return rows.isEmpty() ? "" : "\n| flag | meaning |\n| --- | --- |\n" + String.join("", rows);
    }

    private static List<String> rows(CommandSpec spec) {
        return spec.flagsWithLetters().stream()
                .filter(flag -> !flag.isCommon())
                .map(CommandReferenceTest::row)
                .toList();
    }

    private static String row(Flag flag) {
        String meaning = CODE.matcher(flag.description()).replaceAll("`$0`").replace("|", "\\|");
        return "| `" + flag.usage().replace("|", "\\|") + "` | " + meaning + " |\n";
    }

    private static String prose(String markdown) {
        String text =
                Markdown.unwrapped(markdown).replace("](docs/reference/", "](").replace("](docs/", "](../");
        return text.isEmpty() ? "" : "\n" + text + "\n";
    }
}
