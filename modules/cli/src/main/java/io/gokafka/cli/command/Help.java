package io.gokafka.cli.command;

import io.gokafka.cli.args.Flag;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Markdown;
import io.gokafka.cli.text.Wrapping;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds the help screens from the commands' declarations. */
public final class Help {
    private static final String INDENT = "  ";
    private static final int PURPOSE_WIDTH = 10;
    private static final int WORD_WIDTH = 14;

    /** A longer term gets its own line, so that one flag does not squeeze all the descriptions. */
    private static final int MAX_TERM_WIDTH = 28;

    private Help() {}

    /** The first screen, which groups the commands by purpose. */
    public static String overview() {
        StringBuilder text =
                new StringBuilder("gokafka: a replicated log broker. To get started, run: gokafka cluster\n\n");
        for (FirstWord.Purpose purpose : FirstWord.Purpose.values()) {
            String label = capital(purpose.name().toLowerCase(Locale.ROOT)) + ":";
            for (String line : lines(purpose)) {
                text.append(padded(label, PURPOSE_WIDTH)).append(line).append('\n');
                label = "";
            }
        }
        return text.append(
                        "\nMore: gokafka help COMMAND, gokafka help flags, gokafka help exit-codes, gokafka help --all\n")
                .toString();
    }

    /** A command's help, with its examples and its own flags first. */
    public static String of(CommandSpec spec) {
        List<Flag> flags = spec.flagsWithLetters();
        String examples = spec.examples().stream()
                .map(line -> Wrapping.command(INDENT, line))
                .collect(Collectors.joining());
        String common = flags.stream().filter(Flag::isCommon).map(Flag::name).collect(Collectors.joining(", "));
        return paragraphs(
                sentence(spec.summary()),
                INDENT + spec.usage() + "\n",
                headed("Examples", examples),
                headed(
                        "Flags",
                        table(
                                flags.stream().filter(flag -> !flag.isCommon()).toList(),
                                Flag::usage,
                                Flag::description)),
                Markdown.plain(spec.details()),
                headed("Common flags (see 'gokafka help flags')", Wrapping.hanging(INDENT, common)),
                manual(spec.details() + spec.chapter().introduction()));
    }

    /** A noun's subcommands. */
    static String of(FirstWord noun) {
        String introduction = noun.chapter().introduction();
        return paragraphs(
                sentence(noun.summary()),
                list(noun.commands()),
                Markdown.plain(introduction),
                manual(introduction) + "More: gokafka help "
                        + noun.commands().getFirst().name() + "\n");
    }

    /** One line per command. */
    static String list(List<CommandSpec> specs) {
        return headed("Commands", table(specs, CommandSpec::name, CommandSpec::summary));
    }

    /** The flags that most commands have; {@code status} has them all. */
    static String commonFlags() {
        List<Flag> flags = FirstWord.STATUS.commands().getFirst().flagsWithLetters();
        return headed(
                "Common flags", table(flags.stream().filter(Flag::isCommon).toList(), Flag::usage, Flag::description));
    }

    static String exitCodes() {
        return headed(
                "Exit codes",
                table(List.of(ExitCode.values()), exit -> Integer.toString(exit.code()), ExitCode::meaning));
    }

    /** Turns a summary into a sentence. */
    public static String sentence(String summary) {
        return capital(summary) + ".\n";
    }

    private static List<String> lines(FirstWord.Purpose purpose) {
        List<String> lines = new ArrayList<>();
        boolean isBrief = purpose == FirstWord.Purpose.OTHER;
        for (FirstWord first : FirstWord.values()) {
            if (first.purpose() == purpose) {
                lines.add(isBrief ? first.word() : padded(first.word(), WORD_WIDTH) + first.summary());
            }
        }
        return isBrief ? List.of(String.join(", ", lines)) : lines;
    }

    private static <T> String table(List<T> rows, Function<T, String> term, Function<T, String> meaning) {
        int width = rows.stream()
                .map(term)
                .mapToInt(String::length)
                .filter(length -> length <= MAX_TERM_WIDTH)
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder();
        for (T row : rows) {
            String label = term.apply(row);
            if (label.length() > width) {
                text.append(INDENT).append(label).append('\n');
                label = "";
            }
            text.append(Wrapping.hanging(INDENT + padded(label, width + 2), meaning.apply(row)));
        }
        return text.toString();
    }

    private static String manual(String markdown) {
        List<String> pages = Markdown.pages(markdown);
        return pages.isEmpty() ? "" : Wrapping.hanging("Manual: ", String.join(", ", pages));
    }

    private static String headed(String heading, String lines) {
        return lines.isEmpty() ? "" : heading + ":\n" + lines;
    }

    private static String paragraphs(String... parts) {
        return Arrays.stream(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining("\n"));
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(1, width - text.length()));
    }

    private static String capital(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
