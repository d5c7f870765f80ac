package io.gokafka.search;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.stream.Collectors;

/** The replicas are a, b, c and so on. A string such as "abd" is a list of replicas. */
final class Names {
    private static final List<BrokerId> ALL = list("abcde");

    private Names() {}

    static BrokerId of(int replica) {
        return ALL.get(replica);
    }

    static int number(BrokerId replica) {
        return number(replica.value().charAt(0));
    }

    static int number(char replica) {
        return replica - 'a';
    }

    static List<BrokerId> list(String letters) {
        return letters.chars()
                .mapToObj(letter -> new BrokerId(Character.toString(letter)))
                .toList();
    }

    static String letters(List<BrokerId> replicas) {
        return replicas.stream().map(BrokerId::value).collect(Collectors.joining());
    }
}
