package io.gokafka.cli.command;

import io.gokafka.cli.command.shared.Declaration;
import java.util.Locale;

/** A package of commands, which is also a chapter of the reference. In the order of the reference. */
public enum Chapter {
    SERVER("Brokers", ""),
    RECORDS("Records", ""),
    CONTEXTS("Contexts", ""),
    APPLY("Files of topics", ""),
    TOPICS("Topics", """
            `create`, `describe`, `alter`, `empty` and `delete` take several names, and check all names before the first
            change. Their JSON is then an array. A name that is a number, such as `12`, is accepted only as the first
            name. So `topics create orders 12` is refused, where `--partitions 12` was probably meant.
            """),
    GROUPS("Groups", ""),
    QUEUES("Queues", ""),
    SCHEDULES("Scheduled records", ""),
    TRANSACTIONS("Transactions", """
            The manual explains how to [inspect and abort](docs/guides/transactions.md#inspect-and-abort) transactions.
            """),
    SCHEMAS("Schemas", """
            SCHEMA names [a schema](docs/guides/schemas.md): `SUBJECT` for the subject's latest version,
            `SUBJECT@VERSION` or `id:N`.
            """),
    BROKERS("Cluster", ""),
    BACKUPS("Backups", """
            BACKUP names [a backup](docs/operations/backups.md): its id, the number at the start of the id, `latest`, or
            [`uploaded`](docs/operations/backups.md#all-disks-are-lost).
            """),
    OBJECTS("Object stores", ""),
    TIERING("Tiered storage", ""),
    LINKS("Links", """
            A link lets you [move in](docs/guides/moving-from-kafka.md), and [fail over and fail
            back](docs/operations/standby.md). Patterns are separated
            by commas, and `*` stands for any characters.
            """),
    SECURITY("Security", "The manual explains how to [secure a cluster](docs/operations/security.md)."),
    STORAGE("A stopped broker's data", """
            DIR is the `data-dir` of a stopped broker. The broker cannot start while one of these commands runs.
            `inspect`, `verify` and `dump` change nothing. Name a log as `inspect` shows it (`orders-0`), or by its id.
            """),

    /** These commands describe the other commands, so their classes are in this package itself. */
    PROGRAM("The program", "");

    private final String title;
    private final String introduction;

    Chapter(String title, String introduction) {
        this.title = title;
        this.introduction = introduction;
    }

    /** The heading in the reference. Links name the heading, so the heading must not change. */
    public String title() {
        return title;
    }

    /** What holds for several of the commands, in the Markdown of {@link Declaration#details}; may be empty. */
    public String introduction() {
        return introduction;
    }

    String packageName() {
        String base = Chapter.class.getPackageName();
        return this == PROGRAM ? base : base + "." + name().toLowerCase(Locale.ROOT);
    }
}
