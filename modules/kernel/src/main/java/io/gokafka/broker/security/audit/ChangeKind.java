package io.gokafka.broker.security.audit;

/** The kinds of changes in the audit log. Each kind is kept in files of its own, so that a frequent kind cannot push a rare kind out. */
public enum ChangeKind {
    /** A change of topics, settings, users, rules, quotas or brokers, or the deletion of a group. */
    ADMIN("admin", "changes"),

    /** A reset of a group's offsets, or the removal of a member. Ordinary consumers send the same requests. */
    GROUP("group", "group-changes");

    private final String text;
    private final String suffix;

    ChangeKind(String text, String suffix) {
        this.text = text;
        this.suffix = suffix;
    }

    /** The value of the field {@code change}. */
    String text() {
        return text;
    }

    /** What is appended to the audit log's name for the files of this kind. */
    String suffix() {
        return suffix;
    }
}
