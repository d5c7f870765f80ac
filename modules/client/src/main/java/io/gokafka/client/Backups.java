package io.gokafka.client;

import io.gokafka.api.request.Backup;
import io.gokafka.api.request.CancelRestore;
import io.gokafka.api.request.CheckRestore;
import io.gokafka.api.request.CreateBackup;
import io.gokafka.api.request.DescribeBackupContent;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ListBackups;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.ResumeRetention;
import io.gokafka.api.request.VerifyBackup;
import io.gokafka.client.cluster.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Manages backups and restores. Every method blocks, and fails with {@link io.gokafka.api.request.RequestException} or {@link
 * OperationTimeoutException}. Backups and restores run in the background on the brokers, and {@link #describe} reports their progress. A
 * {@code store} is a URL, or empty for the brokers' {@code object-store}.
 *
 * <p><b>Threading.</b> Thread-safe.
 *
 * {@snippet :
 * boolean isLatestWhole(GokafkaClient client) {
 *     VerifyBackup.Result result = client.backups().verify("latest", "", step -> System.out.println(step.next() + " of " + step.objects()));
 *     return result.problems().isEmpty();
 * }
 * }
 */
public final class Backups {
    private final Caller caller;

    Backups(Caller caller) {
        this.caller = caller;
    }

    /**
     * Requests a backup and returns its ticket. The backup has finished once {@link DescribeBackups.Result#answeredTicket} reaches the
     * ticket, and it succeeded if {@link DescribeBackups.Result#goodTicket} does too.
     *
     * @param full whether to upload all records again
     */
    public long create(boolean full) {
        return caller.ask(new CreateBackup(full)).ticket();
    }

    /** The state of the backups, and of the last restore. */
    public DescribeBackups.Result describe() {
        return caller.ask(new DescribeBackups());
    }

    /** The backups in a store. */
    public ListBackups.Result list(String store) {
        return caller.askWithLongTimeout(new ListBackups(store), _ -> Optional.empty());
    }

    /**
     * Reads and verifies every object of a backup.
     *
     * @param backup an ID, or {@code latest}
     * @param progress called with the result of each request to the broker
     * @return the last result, with the problems from all of them
     */
    public VerifyBackup.Result verify(String backup, String store, Consumer<VerifyBackup.Result> progress) {
        List<String> problems = new ArrayList<>();
        VerifyBackup request = new VerifyBackup(backup, store, 0);
        while (true) {
            VerifyBackup.Result step = caller.askWithLongTimeout(request, _ -> Optional.empty());
            problems.addAll(step.problems());
            progress.accept(step);
            if (step.next() == step.objects()) {
                return new VerifyBackup.Result(step.backup(), step.next(), step.objects(), step.bytes(), problems);
            }
            request = new VerifyBackup(step.backup().id(), store, step.next());
        }
    }

    /** The topics and groups in a backup that the client may describe. {@code backup} is an ID, or {@code latest}. */
    public DescribeBackupContent.Result content(String backup, String store) {
        DescribeBackupContent.Result first =
                caller.askWithLongTimeout(new DescribeBackupContent(backup, store, 0), _ -> Optional.empty());
        List<DescribeBackupContent.Group> groups = new ArrayList<>(first.groups());
        for (int next = first.nextGroup(); next > 0; ) {
            DescribeBackupContent.Result page = caller.askWithLongTimeout(
                    new DescribeBackupContent(first.backup().id(), store, next), _ -> Optional.empty());
            groups.addAll(page.groups());
            next = page.nextGroup();
        }
        return new DescribeBackupContent.Result(
                first.backup(), first.topics(), groups, first.excludedTopics(), first.lacks(), 0);
    }

    /** A dry run of a restore, which reports what it would do or fails as it would. */
    public CheckRestore.Result checkRestore(RestoreBackup request) {
        return caller.askWithLongTimeout(new CheckRestore(request), _ -> Optional.empty());
    }

    /** Starts a restore, and returns the backup being restored. */
    public Backup restore(RestoreBackup request) {
        return caller.askWithLongTimeout(request, _ -> Optional.empty()).backup();
    }

    /** Cancels the running restore with this ID, and deletes its topics. */
    public void cancelRestore(UUID id) {
        var _ = caller.ask(new CancelRestore(id));
    }

    /**
     * Resumes retention in these restored topics, or in all of them if the list is empty. Returns the topics in which it had been paused.
     */
    public List<String> resumeRetention(List<String> topics) {
        return caller.ask(new ResumeRetention(topics)).topics();
    }
}
