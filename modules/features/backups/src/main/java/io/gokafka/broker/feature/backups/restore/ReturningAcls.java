package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.broker.metadata.SecurityImage;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which of a backup's ACLs a restore adds, and names them. A permission that was revoked stays revoked. Pure.
 *
 * @param restored the ACLs to import
 * @param skipped the backup's allow ACLs that were removed from this cluster
 * @param added those of {@code restored} that this cluster lacks, with the allow ACLs first
 */
record ReturningAcls(List<Acl> restored, List<Acl> skipped, List<Acl> added) {
    private static final String SKIPS = "The restore skips an ACL that was removed from this cluster. To add it";
    private static final String ADDS = "The restore adds an ACL that this cluster did not have. To remove it";

    /**
     * The metadata remembers only the most recent removals.
     *
     * @param isOwnHistory whether this cluster has had all of the backup's ACLs, so that any missing one was removed
     */
    static ReturningAcls of(List<Acl> ofBackup, SecurityImage here, boolean isOwnHistory) {
        Set<Acl> present = new HashSet<>(here.acls());
        Set<Acl> revoked = new HashSet<>(here.revoked());
        Predicate<Acl> isRemoved =
                acl -> acl.allows() && !present.contains(acl) && (isOwnHistory || revoked.contains(acl));
        List<Acl> restored = ofBackup.stream().filter(isRemoved.negate()).toList();
        return new ReturningAcls(
                restored,
                ofBackup.stream().filter(isRemoved).toList(),
                restored.stream()
                        .filter(acl -> !present.contains(acl))
                        .sorted(Comparator.comparing(acl -> !acl.allows()))
                        .toList());
    }

    /** One note for each ACL that is skipped or added, with the command that reverses the decision. */
    List<String> notes() {
        return Stream.concat(
                        skipped.stream().map(acl -> SKIPS + remedy("allow", acl)),
                        added.stream().map(acl -> ADDS + remedy("remove", acl)))
                .toList();
    }

    private static String remedy(String verb, Acl acl) {
        return hasFlags(acl)
                ? ": " + command(verb, acl)
                : (verb.equals("allow") ? ", use kafka-acls.sh: " : ", use the console: ") + acl;
    }

    /** Kafka's tools can store ACLs that the command would reject as typos, or read as a prefix. */
    private static boolean hasFlags(Acl acl) {
        return (acl.operation() == Operation.ALL || acl.type().operations().contains(acl.operation()))
                && Acl.allow(Acl.ANY, acl.operation(), acl.type(), acl.pattern())
                                .prefixed()
                        == acl.prefixed()
                && (acl.type() != ResourceType.TOPIC || acl.pattern().matches("[\\w.-]*\\*?"))
                && (acl.type() != ResourceType.CLUSTER || acl.pattern().equals(ResourceType.CLUSTER_NAME));
    }

    private static String command(String verb, Acl acl) {
        return "gokafka acls " + verb + " " + quoted(acl.principal()) + (acl.allows() ? "" : " --deny")
                + " --" + acl.type().text() + (acl.type() == ResourceType.CLUSTER ? "" : " " + quoted(acl.pattern()))
                + " --operation " + acl.operation().text()
                + (acl.host().equals(Acl.ANY) ? "" : " --host " + quoted(acl.host()));
    }

    /** Quotes a word for a POSIX shell. */
    private static String quoted(String word) {
        return word.matches("[\\w.:/@=,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
