package io.gokafka.schema.formats.protobuf;

import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Parses options. {@link Options} gives them their meaning, once the imports are known. */
final class OptionParser {
    private static final int MAX_DEPTH = 32;
    private static final Pattern SCALAR = Pattern.compile("[-\\w.].*");

    private static final Pattern NAMES = Pattern.compile("[A-Za-z_.][\\w.]*");

    private final Tokens tokens;

    OptionParser(Tokens tokens) {
        this.tokens = tokens;
    }

    /** What follows the keyword {@code option}. */
    List<UninterpretedOption> statement() {
        List<UninterpretedOption> option = option();
        tokens.expect(";");
        return option;
    }

    /** The options in brackets after a field or an enum's value, if there are any. */
    List<UninterpretedOption> inBrackets() {
        List<UninterpretedOption> options = new ArrayList<>();
        if (tokens.accept("[")) {
            do {
                options.addAll(option());
            } while (tokens.accept(","));
            tokens.expect("]");
        }
        return options;
    }

    /** A list of values gives one option for each value. protoc knows no such list, but Confluent's clients send one. */
    private List<UninterpretedOption> option() {
        UninterpretedOption.Builder option = UninterpretedOption.newBuilder();
        do {
            if (option.getNameCount() > MAX_DEPTH) {
                throw tokens.unexpected("'='");
            }
            namePart(option);
        } while (!tokens.at("="));
        tokens.expect("=");
        if (!tokens.accept("[")) {
            return List.of(withValue(option));
        }
        List<UninterpretedOption> all = new ArrayList<>();
        while (!tokens.accept("]")) {
            all.add(withValue(option.clone()));
            if (!tokens.at("]")) {
                tokens.expect(",");
            }
        }
        return List.copyOf(all);
    }

    private UninterpretedOption withValue(UninterpretedOption.Builder option) {
        if (tokens.atString()) {
            option.setStringValue(tokens.string());
        } else if (tokens.at("{")) {
            option.setAggregateValue(aggregate());
        } else {
            if (tokens.at("+")) {
                tokens.spelling.replace(tokens.next(), "");
            }
            if (!SCALAR.matcher(tokens.peek().text()).matches()) {
                throw tokens.unexpected("an option value");
            }
            // A number stays text, as its type is not known yet.
            option.setIdentifierValue(scalar());
        }
        return option.build();
    }

    /** Wire ends a number at a plus sign. */
    private String scalar() {
        Tokens.Token token = tokens.next();
        tokens.spelling.replace(token, token.text().replace("+", ""));
        return token.text();
    }

    /** Reads the names up to the next space or parenthesis, and an extension's name if one follows. */
    private void namePart(UninterpretedOption.Builder option) {
        boolean followsDot = option.getNameCount() == 0;
        while (!tokens.at("(")) {
            Tokens.Token names = tokens.peek();
            if (!NAMES.matcher(names.text()).matches()
                    || !(followsDot || names.text().startsWith("."))) {
                throw tokens.unexpected(followsDot ? "a name" : "'='");
            }
            tokens.next();
            Arrays.stream(names.text().split("\\."))
                    .filter(name -> !name.isEmpty())
                    .forEach(name -> option.addNameBuilder().setNamePart(name).setIsExtension(false));
            followsDot = names.text().endsWith(".");
            if (!followsDot || option.getNameCount() > MAX_DEPTH) {
                return;
            }
            if (!names.text().equals(".")) {
                tokens.spelling.insert(names.end() - 1, " "); // Wire would take the last dot for a part of the name
            }
        }
        if (!followsDot) {
            tokens.spelling.insert(tokens.peek().start(), " .");
        }
        tokens.expect("(");
        option.addNameBuilder().setNamePart(tokens.dottedName()).setIsExtension(true);
        tokens.expect(")");
    }

    /** A message in Protobuf's text format, without its outer braces and without comments. */
    private String aggregate() {
        List<String> parts = new ArrayList<>();
        tokens.expect("{");
        for (int depth = 1; ; parts.add(partOfAggregate(parts))) {
            depth += tokens.at("{") || tokens.at("<") ? 1 : tokens.at("}") || tokens.at(">") ? -1 : 0;
            if (depth == 0) {
                tokens.expect("}");
                return String.join(" ", parts);
            }
            if (tokens.atEnd() || depth > MAX_DEPTH) {
                throw tokens.unexpected("'}'");
            }
        }
    }

    /** Wire knows no angle brackets, no list without a colon, and no space behind a sign. */
    private String partOfAggregate(List<String> before) {
        if (tokens.atString()) {
            return tokens.next().text();
        }
        Tokens.Token token = tokens.peek();
        String text = scalar();
        switch (text) {
            case "<" -> tokens.spelling.replace(token, "{");
            case ">" -> tokens.spelling.replace(token, "}");
            case "-" ->
                tokens.spelling.replace(
                        /* start= */ token.end(), /* end= */ tokens.peek().start(), "");
            case "[" -> {
                boolean isList = tokens.at("{") || tokens.at("<") || tokens.at("]");
                if (isList && !before.isEmpty() && !before.getLast().equals(":")) {
                    tokens.spelling.insert(token.start(), ": ");
                }
            }
            default -> {}
        }
        return text;
    }
}
