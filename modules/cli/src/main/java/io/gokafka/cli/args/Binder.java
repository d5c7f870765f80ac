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
 * Binds command-line arguments to a command's annotated fields, using JCommander.
 *
 * <p>JCommander trims values, strips their quotes and splits them at commas, which would corrupt the records that a user produces. So it
 * receives indexes instead of the values, and a converter that looks them up. Positional arguments bypass it.
 */
public final class Binder {
    private final JCommander commander = new JCommander();
    private final List<Flag> flags;

    /** Creates a binder for the annotated fields of these objects. */
    public Binder(Object... objects) {
        for (Object object : objects) {
            commander.addObject(object);
        }
        commander.setExpandAtSign(false);
        commander.createDescriptions();
        flags = commander.getParameters().stream()
                .filter(p -> !p.getParameter().hidden())
                .sorted(Binder::inHelpOrder)
                .map(Binder::flag)
                .toList();
    }

    /** All flags, in the order that the help lists them. */
    public List<Flag> flags() {
        return flags;
    }

    /**
     * Sets the fields.
     *
     * @param command the command's name, for error messages
     * @param aliases called only if there is an unknown flag
     * @return the positional arguments
     * @throws CliException if the arguments are invalid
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

    /** Avoids {@code Comparator}'s lambdas, which the AOT cache omits and every start would have to generate. */
    private static int inHelpOrder(ParameterDescription one, ParameterDescription other) {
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
                return Boolean::valueOf; // a switch has no value, so JCommander supplies one
            }
            return number -> {
                ParsedArguments.Use use = uses.get(Integer.parseInt(number));
                return Values.convert(use.flag(), use.value().orElse(""), type);
            };
        }
    }
}
