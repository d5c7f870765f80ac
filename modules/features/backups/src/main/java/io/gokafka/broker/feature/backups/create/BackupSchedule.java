package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.request.Backup;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.BackupsSet;
import io.gokafka.broker.feature.backups.store.BackupId;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.text.Printable;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides when backups are taken and expire, and how their outcomes are recorded in the metadata. Pure.
 *
 * @param store the URL of this broker's store
 * @param interval zero disables scheduled backups
 */
public record BackupSchedule(String store, Duration interval, Duration retention) {
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(5);

    /** Retries are spaced out because each partial backup adds a manifest to the store. */
    private static final Duration AFTER_PARTIAL = Duration.ofHours(1);

    private static final Pattern PARTIAL = Pattern.compile("backup \\S+ is partial: ");
    private static final int MIN_DELETIONS = 3;
    private static final int DELETED_PART = 5;

    /** The recorded state, ignoring outcomes that belong to another store. */
    public BackupsSet inThisStore(BackupsSet made) {
        return made.store().equals(store)
                ? made
                : new BackupsSet(
                        made.askedTicket(),
                        made.fullTicket(),
                        made.answeredTicket(),
                        made.goodTicket(),
                        store,
                        Optional.empty(),
                        "",
                        0);
    }

    /** Backups must continue even if the clock was set far back. */
    boolean isDue(BackupsSet noted, long now) {
        BackupsSet made = inThisStore(noted);
        if (made.askedTicket() > made.answeredTicket()) {
            return true;
        }
        Duration pause = isOfPartial(made.problem()) ? AFTER_PARTIAL : AFTER_FAILURE;
        boolean mayRetry = made.problem().isEmpty()
                || Math.abs(now - made.failedAt()) >= Math.min(interval.toMillis(), pause.toMillis());
        return interval.isPositive()
                && mayRetry
                && made.last()
                        .map(last -> Math.abs(now - last.time()) >= interval.toMillis())
                        .orElse(true);
    }

    /**
     * The backups that one cleanup deletes, given all backups in ascending order. Age is measured from the second newest backup, and each
     * cleanup deletes only a fraction, so neither a long outage nor a wrong clock wipes out the whole history.
     */
    List<BackupId> expired(List<BackupId> all) {
        if (all.size() < 2) {
            return List.of();
        }
        Instant now = Collections.min(
                List.of(all.get(all.size() - 2).time(), all.getLast().time()));
        return all.stream()
                .filter(id -> id.time().plus(retention).isBefore(now))
                .limit(Math.max(MIN_DELETIONS, all.size() / DELETED_PART))
                .toList();
    }

    /** The state after a backup is requested. */
    public static BackupsSet asked(BackupsSet made, boolean isFull) {
        long ticket = made.askedTicket() + 1;
        return new BackupsSet(
                ticket,
                isFull ? ticket : made.fullTicket(),
                made.answeredTicket(),
                made.goodTicket(),
                made.store(),
                made.last(),
                made.problem(),
                made.failedAt());
    }

    BackupsSet succeeded(BackupsSet made, long ticket, Backup backup) {
        return new BackupsSet(made.askedTicket(), made.fullTicket(), ticket, ticket, store, Optional.of(backup), "", 0);
    }

    /** A partial backup is recorded as a failure, so the last good backup is always complete. */
    static String problemOf(String partial, List<Manifest.Omission> omissions) {
        return Printable.message("backup " + partial + " is partial: "
                + omissions.getFirst().text()
                + (omissions.size() == 1
                        ? ""
                        : ". Run 'gokafka backups describe " + partial + "' to see everything that is missing"));
    }

    private static boolean isOfPartial(String problem) {
        return PARTIAL.matcher(problem).lookingAt();
    }

    /** A partial backup satisfies a request for a full one. Otherwise every backup would be full for as long as something is missing. */
    BackupsSet failed(BackupsSet made, long ticket, String problem, long now) {
        return new BackupsSet(
                made.askedTicket(),
                isOfPartial(problem) && made.fullTicket() <= ticket ? 0 : made.fullTicket(),
                ticket,
                made.goodTicket(),
                store,
                inThisStore(made).last(),
                problem,
                now);
    }
}
