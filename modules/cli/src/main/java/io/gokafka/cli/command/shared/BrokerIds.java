package io.gokafka.cli.command.shared;

import io.gokafka.api.BrokerId;
import io.gokafka.cli.error.CliException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses broker IDs from arguments and flags. */
public final class BrokerIds {
    private BrokerIds() {}

    /** The only positional argument, as a broker ID. */
    public static BrokerId id(Invocation invocation) {
        String id = invocation.plain().last("ID");
        return named(id);
    }

    /** Parses one ID. */
    public static BrokerId named(String id) {
        try {
            return new BrokerId(id);
        } catch (IllegalArgumentException e) {
            throw CliException.usage(String.valueOf(e.getMessage()));
        }
    }

    /** Parses a flag's comma-separated IDs. */
    public static List<BrokerId> ids(String flag, String text) {
        try {
            List<BrokerId> ids = Arrays.stream(text.split(",", -1))
                    .map(String::strip)
                    .map(BrokerId::new)
                    .toList();
            if (Set.copyOf(ids).size() < ids.size()) {
                throw new IllegalArgumentException("'" + text + "' lists a broker twice");
            }
            return ids;
        } catch (IllegalArgumentException e) {
            throw CliException.usage(flag + ": " + e.getMessage());
        }
    }

    /** The only positional argument, if there is one. */
    public static Optional<BrokerId> optionalId(Invocation invocation) {
        return invocation.plain().left() == 0 ? Optional.empty() : Optional.of(id(invocation));
    }
}
