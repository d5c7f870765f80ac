package io.gokafka.schema.formats.protobuf;

import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Parses options. {@link Options} gives them their meaning, once the imports are known. */
final class OptionParser {
    private static final int MAX_DEPTH = 32;
    private static final Pattern SCALAR = Pattern.compile("[-\\w.].*");

    private final Tokens tokens;

    OptionParser(Tokens tokens) {
        this.tokens = tokens;
    }

    /** What follows the keyword {@code option}. */
    UninterpretedOption statement() {
        UninterpretedOption option = option();
        tokens.expect(";");
        return option;
    }

    /** The options in brackets after a field or an enum's value, if there are any. */
    List<UninterpretedOption> inBrackets() {
        List<UninterpretedOption> options = new ArrayList<>();
        if (tokens.accept("[")) {
            do {
                options.add(option());
            } while (tokens.accept(","));
            tokens.expect("]");
        }
        return options;
    }

    private UninterpretedOption option() {
        UninterpretedOption.Builder option = UninterpretedOption.newBuilder();
        do {
            if (option.getNameCount() > MAX_DEPTH) {
                throw tokens.unexpected("'='");
            }
            namePart(option);
        } while (tokens.accept(".") || tokens.peek().text().startsWith(".") || tokens.at("("));
        tokens.expect("=");
        if (tokens.atString()) {
            option.setStringValue(tokens.string());
        } else if (tokens.at("{")) {
            option.setAggregateValue(aggregate());
        } else {
            tokens.accept("+");
            if (!SCALAR.matcher(tokens.peek().text()).matches()) {
                throw tokens.unexpected("the option's value");
            }
            // A number stays text, as its type is not known yet.
            option.setIdentifierValue(tokens.next().text());
        }
        return option.build();
    }

    private void namePart(UninterpretedOption.Builder option) {
        if (tokens.accept("(")) {
            option.addNameBuilder().setNamePart(tokens.dottedName()).setIsExtension(true);
            tokens.expect(")");
            return;
        }
        // In "features.(pb.java)", the dot belongs to the first token.
        String names = tokens.peek().text().endsWith(".") ? tokens.next().text() : tokens.dottedName();
        for (String name : names.split("\\.")) {
            if (!name.isEmpty()) {
                option.addNameBuilder().setNamePart(name).setIsExtension(false);
            }
        }
    }

    /** A message in Protobuf's text format, without its outer braces and without comments. */
    private String aggregate() {
        List<String> parts = new ArrayList<>();
        tokens.expect("{");
        for (int depth = 1; ; parts.add(tokens.next().text())) {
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
}
