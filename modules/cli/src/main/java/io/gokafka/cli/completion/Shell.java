package io.gokafka.cli.completion;

import java.util.List;

/** A shell that completion supports. */
public enum Shell {
    BASH,
    ZSH,
    FISH;

    /** The completion script for these commands. */
    public String script(List<Entry> commands) {
        return switch (this) {
            case BASH -> BashScript.of(commands);
            case ZSH -> ZshScript.of(commands);
            case FISH -> FishScript.of(commands);
        };
    }
}
