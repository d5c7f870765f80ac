package io.gokafka.cli.command.backups;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.DescribeBackupContent;
import io.gokafka.cli.command.backups.BackupViews.BackupJson;
import io.gokafka.cli.command.backups.BackupViews.TopicJson;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.text.TerminalText;
import java.util.ArrayList;
import java.util.List;

@Declaration(
        arguments = "BACKUP",
        summary = "show a backup's topics, sizes and groups",
        examples = "gokafka backups describe latest",
        details = """
                Also lists what is missing from a partial backup. You see only the topics and groups that you have
                permission to describe.
                """)
public final class BackupsDescribeCommand extends ClientCommand {
    @Parameter(
            names = "--from",
            order = 1,
            placeholder = "URL",
            description = "Object store: s3://BUCKET/PREFIX or file:///DIR (default: the brokers' object-store)")
    private String from = "";

    @Override
    public ExitCode run(Invocation invocation) {
        String backup = BackupsRestoreCommand.backup(invocation);
        try (GokafkaClient client = connection.connect(invocation, BackupWait.TIMEOUT)) {
            DescribeBackupContent.Result content = client.backups().content(backup, from);
            output.showLine(invocation.out(), text(content), () -> json(content));
        }
        return ExitCode.OK;
    }

    private static String text(DescribeBackupContent.Result content) {
        Backup backup = content.backup();
        List<String> lines = new ArrayList<>();
        lines.add(
                "backup " + backup.id() + " is " + (backup.isPartial() ? "PARTIAL and " : "") + BackupViews.age(backup)
                        + " old: " + Amounts.plural(backup.topics(), "topic") + ", " + Amounts.bytes(backup.bytes()));
        content.lacks()
                .forEach(lack -> lines.add(TerminalText.printable("Missing: " + lack.text()
                        + (lack.lastBackup().isEmpty() ? "" : " (last in backup " + lack.lastBackup() + ")"))));
        if (!content.excludedTopics().isEmpty()) {
            lines.add(TerminalText.printable("Excluded: " + String.join(", ", content.excludedTopics())));
        }
        if (content.topics().size() < backup.topics()) {
            lines.add("Hidden by ACLs: "
                    + Amounts.plural(backup.topics() - content.topics().size(), "topic"));
        }
        lines.add("\n" + table(content.topics()));
        if (!content.groups().isEmpty()) {
            Table groups = Table.of("GROUP", "TYPE", "TOPICS");
            content.groups().forEach(group -> groups.row(group.name(), type(group), String.join(",", group.topics())));
            lines.add(groups.render());
        }
        return String.join("\n", lines).strip();
    }

    private static String type(DescribeBackupContent.Group group) {
        return group.isQueue() ? "share" : "consumer";
    }

    /** Complete lines, or nothing if there are no topics. */
    static String table(List<DescribeBackupContent.Topic> topics) {
        Table table = Table.of("TOPIC", "PARTITIONS", "REPLICAS", "OFFSETS", "SIZE");
        topics.forEach(topic -> table.row(
                topic.name(),
                topic.partitions(),
                topic.replicationFactor(),
                topic.offsets(),
                Amounts.bytes(topic.bytes())));
        return topics.isEmpty() ? "" : table.render();
    }

    private record ContentJson(
            BackupJson backup,
            List<TopicJson> topics,
            List<GroupJson> groups,
            List<String> excludedTopics,
            List<LackJson> lacks) {}

    private record GroupJson(String name, String type, List<String> topics) {}

    private record LackJson(String topic, String text, String lastBackup) {}

    private static ContentJson json(DescribeBackupContent.Result content) {
        return new ContentJson(
                BackupJson.of(content.backup()),
                content.topics().stream().map(TopicJson::of).toList(),
                content.groups().stream()
                        .map(group -> new GroupJson(group.name(), type(group), group.topics()))
                        .toList(),
                content.excludedTopics(),
                content.lacks().stream()
                        .map(lack -> new LackJson(lack.topic(), lack.text(), lack.lastBackup()))
                        .toList());
    }
}
