package io.gokafka.cli.args;

import com.beust.jcommander.IStringConverter;
import com.beust.jcommander.IStringConverterInstanceFactory;
import com.beust.jcommander.JCommander;
import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParameterDescription;
import com.beust.jcommander.ParameterException;
import io.gokafka.cli.error.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Sets the annotated fields of a command from words, by JCommander.
 *
 * <p>JCommander trims values, strips their quotes and splits them at commas, which would change the records that a user produces. It
 * is therefore given numbers in the place of values, and a converter that knows what they stand for; plain arguments pass it by.
 */
public final class Binder {
    private final JCommander commander = new JCommander();
    private final List<Flag> flags;

    /** A binder for the annotated fields of some objects. */
    public Binder(Object... objects) {
        for (Object object : objects) {
            commander.addObject(object);
        }
        commander.setExpandAtSign(false);
        commander.createDescriptions();
        flags = commander.getParameters().stream()
                .filter(p -> !p.getParameter().hidden())
                .sorted(Binder::inOrderOfHelp)
                .map(Binder::flag)
                .toList();
    }

    /** The flags that there are, in the order of help. */
    public List<Flag> flags() {
        return flags;
    }

    /**
     * Sets the fields.
     *
     * @param command the command, for messages
     * @param aliases what else is taken for its flags; asked for only when there is a flag that it does not have
     * @return the plain arguments
     * @throws CliException when the words do not fit
     */
    public List<String> bind(String command, List<String> words, Supplier<FlagAliases> aliases) {
        boolean ofOurs = words.stream()
                .allMatch(word -> !ParsedArguments.isFlag(word)
                        || ParsedArguments.find(word, flags).isPresent());
        FlagAliases.Translation ours = (ofOurs ? FlagAliases.NONE : aliases.get()).translate(words, flags);
        ParsedArguments sorted = ParsedArguments.sort(command, ours.words(), flags);
        List<String> shielded = new ArrayList<>();
        List<ParsedArguments.Use> uses = sorted.flags();
        for (int i = 0; i < uses.size(); i++) {
            shielded.add(uses.get(i).flag().name());
            if (uses.get(i).flag().takesValue()) {
                shielded.add(Integer.toString(i));
            }
        }
        commander.addConverterInstanceFactory(new Unshield(uses));
        try {
            commander.parse(shielded.toArray(String[]::new));
        } catch (ParameterException e) {
            throw CliException.usage(String.valueOf(e.getMessage()));
        }
        List<String> plain = new ArrayList<>(ours.arguments());
        plain.addAll(sorted.plain());
        return plain;
    }

    /** Written out, because the AOT cache omits the lambdas of {@code Comparator}, so each start would generate them. */
    private static int inOrderOfHelp(ParameterDescription one, ParameterDescription other) {
        int byOrder = Integer.compare(
                one.getParameterAnnotation().order(),
                other.getParameterAnnotation().order());
        return byOrder != 0 ? byOrder : one.getLongestName().compareTo(other.getLongestName());
    }

    private static Flag flag(ParameterDescription description) {
        Parameter annotation = description.getParameterAnnotation();
        Class<?> type = description.getParameterized().getType();
        return new Flag(
                List.of(annotation.names()),
                annotation.placeholder(),
                annotation.description(),
                type != boolean.class,
                type == List.class,
                description.getObject() instanceof CommonFlags);
    }

    private record Unshield(List<ParsedArguments.Use> uses) implements IStringConverterInstanceFactory {
        @Override
        public IStringConverter<?> getConverterInstance(Parameter parameter, Class<?> type, String option) {
            if (type == boolean.class) {
                return Boolean::valueOf; // has no value, so JCommander makes one
            }
            return number -> {
                ParsedArguments.Use use = uses.get(Integer.parseInt(number));
                return Values.convert(use.flag(), use.value().orElse(""), type);
            };
        }
    }
}
