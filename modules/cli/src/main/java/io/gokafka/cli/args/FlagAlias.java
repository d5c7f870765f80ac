package io.gokafka.cli.args;

/** What stands for a flag that a command does not have, but people type because other tools have it. */
public sealed interface FlagAlias {
    /**
     * Another name of a flag.
     *
     * @param flag the flag's usual name
     */
    record Same(String flag) implements FlagAlias {}

    /**
     * Short for a flag with a value.
     *
     * @param flag the flag's usual name
     * @param value its value
     */
    record Pair(String flag, String value) implements FlagAlias {}

    /** Its value is the command's first plain argument. */
    record Argument() implements FlagAlias {}

    /** A switch that asks for what is done anyway. */
    record Nothing() implements FlagAlias {}

    /**
     * Not taken, as it would not mean the same.
     *
     * @param advice what to write instead
     */
    record Other(String advice) implements FlagAlias {}
}
