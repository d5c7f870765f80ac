package io.gokafka.cli.command;

import io.gokafka.cli.args.Binder;
import io.gokafka.cli.args.Flag;
import io.gokafka.cli.args.FlagAliases;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.CommonOptions;
import io.gokafka.cli.command.shared.Declaration;
import java.util.List;

/**
 * Describes a command. Its class is loaded only when more than the name is needed.
 *
 * @param name such as {@code topics create}
 * @param chapter the package of the command's class
 */
public record CommandSpec(String name, Chapter chapter) {
    /** A new instance, whose flags are not set yet. */
    public Command create() {
        try {
            return type().getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot instantiate command '" + name + "'", e);
        }
    }

    /** The positional arguments, as the help shows them; may be empty. */
    public String arguments() {
        return declaration().arguments();
    }

    /** A one-line summary in lower case. */
    public String summary() {
        return declaration().summary();
    }

    /** Example command lines. */
    public List<String> examples() {
        return List.of(declaration().examples());
    }

    /** The Markdown of {@link Declaration#details}; may be empty. */
    public String details() {
        return declaration().details();
    }

    /** The usage line. */
    public String usage() {
        String words = "gokafka " + name + (arguments().isEmpty() ? "" : " " + arguments());
        return words.contains(" -- ") ? words.replace(" -- ", " [FLAGS] -- ") : words + " [FLAGS]";
    }

    /** All flags, in the order that the help lists them. */
    public List<Flag> flags() {
        return new Binder(create(), new CommonOptions()).flags();
    }

    /** The flags, including their one-letter aliases. */
    public List<Flag> flagsWithLetters() {
        List<Flag> flags = flags();
        FlagAliases aliases = aliases(flags);
        return flags.stream()
                .map(flag -> flag.withNames(aliases.lettersOf(flag)))
                .toList();
    }

    /** The aliases for the command's flags. */
    public FlagAliases aliases(List<Flag> flags) {
        return FlagAliasTable.of(this, flags);
    }

    private Declaration declaration() {
        Declaration declaration = type().getAnnotation(Declaration.class);
        if (declaration == null) {
            throw new IllegalStateException(type() + " is missing the @Declaration annotation");
        }
        return declaration;
    }

    private Class<? extends Command> type() {
        StringBuilder className = new StringBuilder(chapter.packageName()).append('.');
        for (String word : name.replace('-', ' ').split(" ")) {
            className.append(Character.toUpperCase(word.charAt(0))).append(word, 1, word.length());
        }
        try {
            return Class.forName(className.append("Command").toString()).asSubclass(Command.class);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("command '" + name + "' is missing its class " + className, e);
        }
    }
}
