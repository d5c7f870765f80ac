package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.request.Failures;
import io.gokafka.broker.text.Printable;
import java.util.EnumSet;
import java.util.Set;

/**
 * Why a backup or restore is not making progress.
 *
 * @param needsOperator whether a retry would fail again
 */
public record Problem(String text, boolean needsOperator) {
    /** Nothing is wrong. */
    public static final Problem NONE = new Problem("", false);

    /** These errors clear once a broker has caught up. */
    private static final Set<ErrorCode> PASSING = EnumSet.of(ErrorCode.UNKNOWN_PARTITION, ErrorCode.UNKNOWN_BROKER);

    /** Describes a failure, and logs it if it is a bug. */
    public static Problem of(RuntimeException failure, Failures failures) {
        if (failure instanceof ObjectStoreException store) {
            return new Problem(Printable.message(String.valueOf(store.getMessage())), !store.mayPass());
        }
        RequestException refusal = failures.toRequestException(failure);
        return new Problem(
                Printable.message(refusal.failure().message()),
                !refusal.code().isRetriable() && !PASSING.contains(refusal.code()));
    }

    /** The progress of work that has this problem. */
    public DescribeBackups.Progress at(long bytes, long totalBytes) {
        return new DescribeBackups.Progress(bytes, totalBytes, text, needsOperator);
    }
}
