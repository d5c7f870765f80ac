package io.gokafka.broker.limit;

import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.text.Printable;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;

/**
 * Finds the client that has recently added the most entries to some state, in constant memory (the Misra-Gries algorithm).
 *
 * <p>Clients number their IDs and change their addresses, so a client is identified by its user and the pattern of its client ID.
 *
 * <p>Thread-safe.
 */
final class FrequentClients {
    private static final int MAX_CLIENTS = 16;
    private static final int MAX_ID_LENGTH = 100;

    /** All counts are halved when their sum reaches this number, so that a client that has been fixed is eventually forgotten. */
    private static final int HALVED_AT = 2_000;

    /** A UUID, a long hexadecimal number, or a decimal number. */
    private static final Pattern NUMBER = Pattern.compile("\\p{XDigit}{8,}(-\\p{XDigit}{4,})*|\\d+");

    /**
     * A client, as printable text.
     *
     * @param id the client ID, with {@code *} for each number
     * @param host where the client's latest entry came from
     * @param entries a lower bound on how many of the latest entries it added
     * @param outOf the number of those latest entries
     */
    record Client(String id, String user, String host, int entries, int outOf) {}

    private record Key(String id, String user) {}

    private static final class Count {
        private int entries;
        private String remote = "";
    }

    private final Map<Key, Count> counts = new LinkedHashMap<>();
    private int total;

    /** Counts one entry. */
    synchronized void add(RequestContext client) {
        Key key = new Key(pattern(client.clientId()), client.session().user());
        Count count = counts.computeIfAbsent(key, _ -> new Count());
        count.entries++;
        count.remote = client.remote();
        if (counts.size() > MAX_CLIENTS) {
            lowerAll(entries -> entries - 1);
        }
        total++;
        if (total == HALVED_AT) {
            total /= 2;
            lowerAll(entries -> entries / 2);
        }
    }

    private void lowerAll(IntUnaryOperator lower) {
        counts.values().forEach(count -> count.entries = lower.applyAsInt(count.entries));
        counts.values().removeIf(count -> count.entries == 0);
    }

    /** Empty before the first entry. */
    synchronized Optional<Client> first() {
        return counts.entrySet().stream()
                .max(Comparator.comparingInt(each -> each.getValue().entries))
                .map(each -> new Client(
                        Printable.text(each.getKey().id),
                        Printable.text(each.getKey().user),
                        Printable.text(each.getValue().remote.replaceFirst(":\\d+$", "")),
                        each.getValue().entries,
                        total));
    }

    private static String pattern(String clientId) {
        return NUMBER.matcher(clientId.substring(0, Math.min(clientId.length(), MAX_ID_LENGTH)))
                .replaceAll("*");
    }
}
