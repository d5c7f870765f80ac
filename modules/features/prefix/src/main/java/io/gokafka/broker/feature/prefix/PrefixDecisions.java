package io.gokafka.broker.feature.prefix;

import io.gokafka.api.TopicNames;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The records that change a prefix. Pure. */
final class PrefixDecisions {
    private PrefixDecisions() {}

    static List<ClusterRecord> alter(ClusterImage image, AlterPrefixLimits request) {
        Prefixes prefixes = Prefixes.of(image);
        Prefix after = altered(prefixes, request);
        return request.validateOnly() || after.equals(prefixes.get(request.prefix())) ? List.of() : List.of(after);
    }

    /** The request's prefix after the change. Throws {@code INVALID_REQUEST}. */
    static Prefix altered(Prefixes prefixes, AlterPrefixLimits request) {
        checkName(request.prefix());
        request.set().forEach(PrefixDecisions::checkValue);
        if (!Collections.disjoint(request.set().keySet(), request.remove())) {
            throw invalid("cannot both set and remove the same limit; specify each limit once");
        }
        Prefix before = prefixes.get(request.prefix());
        if (before.limits().isEmpty()
                && !request.set().isEmpty()
                && prefixes.all().size() >= Prefixes.MAX_PREFIXES) {
            throw invalid("at most " + Prefixes.MAX_PREFIXES
                    + " prefixes can have limits; remove one with 'gokafka limits remove'");
        }
        Map<PrefixLimit, Long> limits = new TreeMap<>(before.limits());
        limits.putAll(request.set());
        request.remove().forEach(limits::remove);
        return new Prefix(before.name(), limits, 0).storing(before.bytesWhenFull());
    }

    /**
     * Closes the prefixes that have become full, and reopens those that have room again. A partition of unknown size is not evidence of
     * room.
     */
    static List<ClusterRecord> measured(Prefixes prefixes, Map<String, PrefixSize> sizes) {
        List<ClusterRecord> changes = new ArrayList<>();
        sizes.forEach((name, size) -> {
            Prefix before = prefixes.get(name);
            Prefix after = before.storing(size.bytes());
            if (after.isFull() != before.isFull() && (after.isFull() || size.isWhole())) {
                changes.add(after);
            }
        });
        return changes;
    }

    private static void checkName(String prefix) {
        if (prefix.length() > TopicNames.MAX_LENGTH || !prefix.matches("[A-Za-z0-9._-]*")) {
            throw invalid("invalid topic prefix '" + Printable.text(prefix) + "': must consist of at most "
                    + TopicNames.MAX_LENGTH + " letters, digits, '.', '_' and '-'");
        }
    }

    private static void checkValue(PrefixLimit kind, long value) {
        long least = kind == PrefixLimit.MAX_PARTITIONS || kind == PrefixLimit.MAX_BYTES ? 0 : 1;
        if (value < least) {
            throw invalid(
                    kind.key() + " must be at least " + least + ", not " + value + "; to disable the limit, remove it");
        }
        if (kind == PrefixLimit.MIN_REPLICATION_FACTOR && value > Short.MAX_VALUE) {
            throw invalid(kind.key() + " must be at most " + Short.MAX_VALUE + ", not " + value);
        }
    }

    private static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_REQUEST, message);
    }
}
