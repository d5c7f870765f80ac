package io.gokafka.cli.text;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Renders the Markdown in commands' descriptions: paragraphs, lists, indented blocks and links. Pure. */
public final class Markdown {
    private static final String BLOCK = "    ";
    private static final String ITEM = "- ";
    private static final Pattern SOFT_BREAK = Pattern.compile("\n(?!- ) *");
    private static final Pattern LINK = Pattern.compile("\\[([^]\\[]+)]\\(([^)#]*)[^)]*\\)");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private Markdown() {}

    /** Joins each paragraph and list item into one line. */
    public static String unwrapped(String markdown) {
        return Arrays.stream(markdown.stripTrailing().split("\n\n"))
                .map(part ->
                        part.startsWith(BLOCK) ? part : SOFT_BREAK.matcher(part).replaceAll(" "))
                .collect(Collectors.joining("\n\n"));
    }

    /** Plain text for a terminal, without markup or link targets. */
    public static String plain(String markdown) {
        return unwrapped(markdown).lines().map(Markdown::plainLine).collect(Collectors.joining());
    }

    /** The distinct pages that the links point to. */
    public static List<String> pages(String markdown) {
        return LINK.matcher(markdown)
                .results()
                .map(link -> link.group(2))
                .filter(page -> !page.isEmpty())
                .distinct()
                .toList();
    }

    private static String plainLine(String line) {
        if (line.startsWith(BLOCK)) {
            return line + "\n";
        }
        String text = CODE.matcher(LINK.matcher(line).replaceAll("$1").replace("**", ""))
                .replaceAll(code -> needsQuotes(code.group(1)) ? "'$1'" : "$1");
        return text.startsWith(ITEM)
                ? Wrapping.hanging(ITEM, text.substring(ITEM.length()))
                : Wrapping.hanging("", text);
    }

    /** Flags, template fields and quoted text stand out without added quotes. */
    private static boolean needsQuotes(String code) {
        return !code.matches("(--|%|\\\\).+|.*['\"].*");
    }
}
