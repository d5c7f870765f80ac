package io.gokafka.cli.args;

/** How to treat a flag that people type because other tools have it. */
public sealed interface FlagAlias {
    /**
     * Another name for one of our flags.
     *
     * @param flag its canonical name
     */
    record Same(String flag) implements FlagAlias {}

    /**
     * Shorthand for a flag with a value.
     *
     * @param flag its canonical name
     * @param value its value
     */
    record Pair(String flag, String value) implements FlagAlias {}

    /** The flag's value becomes the command's first positional argument. */
    record Argument() implements FlagAlias {}

    /** A switch that asks for the default behavior, and is ignored. */
    record Nothing() implements FlagAlias {}

    /**
     * Rejected, because it would mean something else here.
     *
     * @param advice what to use instead
     */
    record Other(String advice) implements FlagAlias {}
}
