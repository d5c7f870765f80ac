package io.gokafka.broker.feature.backups;

import io.gokafka.api.request.BackupStatus;
import io.gokafka.api.request.CancelRestore;
import io.gokafka.api.request.CheckRestore;
import io.gokafka.api.request.ClaimStore;
import io.gokafka.api.request.CreateBackup;
import io.gokafka.api.request.DescribeBackupContent;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ListBackups;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.ResumeRetention;
import io.gokafka.api.request.VerifyBackup;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.security.access.Caller;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.request.DescribeRestoredLogs;
import io.gokafka.common.request.ExportPartition;
import io.gokafka.common.request.FindObject;
import io.gokafka.common.request.ListTieredObjects;
import io.gokafka.common.request.PinLogs;
import io.gokafka.common.request.UploadLog;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The permissions that backup requests require. */
final class BackupRules {
    private static final Right ALTER = Right.cluster(Operation.ALTER);
    private static final Right DESCRIBE = Right.cluster(Operation.DESCRIBE);

    /** Matches the partition, topic and group names in backup and restore problems. */
    private static final Pattern NAME =
            Pattern.compile("partition ([\\w.-]+)-\\d+|topic '([\\w.-]+)'|group '(.*)'(?= is in use)");

    private BackupRules() {}

    static void addTo(FeatureRules rules) {
        rules.add(DescribeBackups.class, (r, who) -> who.needs(DESCRIBE).ask(r).thenApply(all -> visible(all, who)));
        rules.add(
                ListBackups.class,
                (r, who) -> who.needs(r.store().isEmpty() ? DESCRIBE : ALTER).ask(r));
        rules.add(VerifyBackup.class, (r, who) -> who.needs(ALTER).ask(r));
        rules.add(CreateBackup.class, (r, who) -> who.change(ALTER, r, r.full() ? "a full backup" : "a backup"));
        // A restore can add users and ACLs, and exposes old records under any name.
        rules.add(RestoreBackup.class, (r, who) -> who.changeSecurity(r, Stream.of(auditLine(r))));
        rules.add(CheckRestore.class, (r, who) -> who.needs(ALTER).ask(r));
        rules.add(
                DescribeBackupContent.class,
                (r, who) -> who.needs(r.store().isEmpty() ? DESCRIBE : ALTER)
                        .ask(r)
                        .thenApply(all -> visibleContent(all, who)));
        rules.add(CancelRestore.class, (r, who) -> who.change(ALTER, r, "restore " + r.id()));
        rules.add(ResumeRetention.class, (r, who) -> who.change(ALTER, r, "the retention of " + topics(r.topics())));
        rules.add(ClaimStore.class, (r, who) -> who.change(ALTER, r, "the claim of the object store"));
        rules.add(ExportPartition.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(PinLogs.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(UploadLog.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(ListTieredObjects.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(FindObject.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(DescribeRestoredLogs.class, (r, who) -> who.mustBeBroker().ask(r));
    }

    /** Hides the names of topics and groups that the client may not describe. */
    private static DescribeBackups.Result visible(DescribeBackups.Result all, Caller who) {
        UnaryOperator<String> hide = text -> NAME.matcher(text)
                .replaceAll(name -> Matcher.quoteReplacement(maySee(who, name) ? name.group() : "(hidden)"));
        UnaryOperator<DescribeBackups.Progress> progress = each -> new DescribeBackups.Progress(
                each.bytes(), each.totalBytes(), hide.apply(each.problem()), each.needsOperator());
        BackupStatus status = all.status();
        return new DescribeBackups.Result(
                new BackupStatus(
                        status.store(),
                        status.interval(),
                        status.last(),
                        hide.apply(status.problem()),
                        status.attention().stream().map(hide).toList()),
                all.answeredTicket(),
                all.goodTicket(),
                all.running().map(progress),
                all.restore()
                        .map(each -> new DescribeBackups.Restore(
                                each.id(),
                                each.backup(),
                                each.stage(),
                                progress.apply(each.progress()),
                                who.has(ALTER) ? each.notes() : List.of())),
                all.pausedTopics().stream().filter(who::sees).toList());
    }

    private static DescribeBackupContent.Result visibleContent(DescribeBackupContent.Result all, Caller who) {
        return new DescribeBackupContent.Result(
                all.backup(),
                all.topics().stream().filter(topic -> who.sees(topic.name())).toList(),
                all.groups().stream()
                        .filter(group -> who.has(Right.group(Operation.DESCRIBE, group.name())))
                        .map(group -> new DescribeBackupContent.Group(
                                group.name(),
                                group.isQueue(),
                                group.topics().stream().filter(who::sees).toList(),
                                group.offsets().entrySet().stream()
                                        .filter(each -> who.sees(each.getKey().topic()))
                                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))))
                        .toList(),
                all.excludedTopics().stream().filter(who::sees).toList(),
                all.lacks().stream()
                        .filter(omission -> omission.topic().isEmpty() || who.sees(omission.topic()))
                        .toList(),
                all.nextGroup());
    }

    private static boolean maySee(Caller who, MatchResult name) {
        return name.group(3) == null
                ? who.sees(Objects.requireNonNullElse(name.group(1), name.group(2)))
                : who.has(Right.group(Operation.DESCRIBE, name.group(3)));
    }

    /** A URL may contain a secret before its host or after its path. */
    private static String auditLine(RestoreBackup request) {
        String store = request.store().replaceAll("(?s)^.*@|[?#].*", "");
        return "restore " + request.id() + " of backup " + Printable.text(request.backup())
                + (store.isEmpty() ? "" : " from " + Printable.text(store)) + ": " + topics(request.topics())
                + (request.newName().isEmpty() ? "" : " as " + Printable.text(request.newName()))
                + (request.excludedTopics().isEmpty() ? "" : " except " + topics(request.excludedTopics()))
                + (request.skipsMissing() ? ", skipping missing objects" : "")
                + (request.replaces() ? ", replacing existing topics" : "");
    }

    private static String topics(List<String> names) {
        return names.isEmpty() ? "all topics" : Printable.message(String.join(", ", names));
    }
}
