package io.gokafka.cli.command.apply;

import io.gokafka.api.config.ValueMistakes;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.DescribeRevocations;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.cli.command.security.UsersPasswordCommand;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ErrorReport;
import io.gokafka.cli.manifest.Manifest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Plans a file's users and ACLs. No step gives a user a permission that they lack both before and after the run. */
record AccessPlanner(PlanContext context) {
    private static final int ACL_BATCH_SIZE = 1000;

    /**
     * Passwords come last: a new user's deny rules must be in place before the first login, and a new password ends the caller's own
     * session.
     */
    List<Step> plan(List<Manifest.User> users) {
        DescribeRevocations.Result revoked = users.isEmpty()
                ? new DescribeRevocations.Result(List.of(), List.of())
                : Step.checked(users.getFirst().place(), context.live()::revocations);
        List<Step> steps = new ArrayList<>(acls(
                users.stream()
                        .filter(user ->
                                context.options().prunes() || !user.acls().isEmpty())
                        .toList(),
                Set.copyOf(revoked.acls())));
        List<Manifest.User> withPassword = users.stream()
                .filter(user -> user.hasPassword() || user.passwordFile().isPresent())
                .toList();
        if (!withPassword.isEmpty()) {
            Set<String> existing = Step.checked(withPassword.getFirst().place(), context.live()::usersWithPassword);
            withPassword.stream()
                    .sorted(Comparator.comparing(user -> existing.contains(user.name())))
                    .forEach(user -> password(user, existing.contains(user.name()), revoked.users())
                            .ifPresent(steps::add));
        }
        // These requests have no validate-only mode, so an empty change tests the caller's permission.
        return context.validated(new AlterAcls(List.of(), List.of()), steps);
    }

    private List<Step> acls(List<Manifest.User> users, Set<Acl> revoked) {
        Map<String, List<Acl>> all = users.isEmpty()
                ? context.unlisted("ACLs", context.live()::acls)
                : Step.checked(users.getFirst().place(), context.live()::acls);
        Set<String> others = new HashSet<>(all.keySet());
        users.forEach(user -> others.remove(user.name()));
        context.keepsOthers("ACLs", others);
        Function<Manifest.User, Stream<Acl>> missing =
                user -> without(user.acls(), all.getOrDefault(user.name(), List.of()));
        Function<Manifest.User, Stream<Acl>> further = user -> context.options().prunes()
                ? without(all.getOrDefault(user.name(), List.of()), user.acls())
                : Stream.empty();
        List<Step> steps = new ArrayList<>();
        users.forEach(user -> batches(missing.apply(user).filter(acl -> !acl.allows()))
                .forEach(acls -> steps.add(add(user, acls, revoked))));
        users.forEach(user ->
                batches(missing.apply(user).filter(Acl::allows)).forEach(acls -> steps.add(add(user, acls, revoked))));
        users.forEach(user -> batches(further.apply(user).filter(Acl::allows).filter(this::mayBePruned))
                .forEach(acls -> steps.add(remove(user, acls))));
        users.forEach(user -> batches(further.apply(user).filter(acl -> !acl.allows()))
                .forEach(acls -> steps.add(remove(user, acls))));
        return steps;
    }

    private static Stream<Acl> without(List<Acl> all, List<Acl> others) {
        return all.stream().filter(Predicate.not(Set.copyOf(others)::contains));
    }

    private static List<List<Acl>> batches(Stream<Acl> acls) {
        return acls.gather(Gatherers.windowFixed(ACL_BATCH_SIZE)).toList();
    }

    private Step add(Manifest.User user, List<Acl> acls, Set<Acl> revoked) {
        return new Step(
                user.place(),
                acls.stream().map(acl -> "+ " + acl).toList(),
                acls.stream()
                        .filter(acl -> acl.allows() ? revoked.contains(acl) : governsAcls(acl))
                        .map(acl -> "the ACL '" + acl
                                + (acl.allows()
                                        ? "' was removed from this cluster and would be added again"
                                        : "' could lock out an administrator"))
                        .toList(),
                List.of(),
                () -> context.client().access().addRules(acls));
    }

    private Step remove(Manifest.User user, List<Acl> acls) {
        return new Step(
                user.place(),
                acls.stream().map(acl -> "- " + acl).toList(),
                acls.stream()
                        .filter(acl -> !acl.allows())
                        .map(acl -> "removing the ACL '" + acl + "' could grant access")
                        .toList(),
                List.of(),
                () -> context.client()
                        .access()
                        .removeRules(acls.stream().map(AclFilter::of).toList()));
    }

    /** A client does not know the user name of its certificate or token, so every administrator is treated as the caller. */
    private boolean mayBePruned(Acl grant) {
        if (governsAcls(grant)) {
            context.notes()
                    .remains("--prune keeps the ACL '" + grant
                            + "' to avoid locking out an administrator; remove it with 'gokafka acls remove'");
        }
        return !governsAcls(grant);
    }

    private static boolean governsAcls(Acl acl) {
        return acl.type() == ResourceType.CLUSTER && acl.operation().implies(Operation.ALTER);
    }

    private Optional<Step> password(Manifest.User user, boolean exists, List<String> deleted) {
        if (user.passwordFile().isEmpty() && !exists) {
            context.notes()
                    .remains(user.place() + ": user " + user.name()
                            + " has no password in this cluster; add password-file or run 'gokafka users create'");
        }
        if (user.passwordFile().isPresent() && exists && !context.options().setsPasswords()) {
            context.notes()
                    .cannotCheck(user.place() + ": the password of user " + user.name()
                            + " cannot be compared; use --set-passwords to apply the one from the file");
        }
        return user.passwordFile()
                .filter(_ -> !exists || context.options().setsPasswords())
                .map(file -> {
                    if (!context.options().onlyShows()) {
                        context.connection().checkMaySend(context.client(), "the credentials of user " + user.name());
                    }
                    String password = Step.checked(user.place(), () -> read(file));
                    ValueMistakes.quotes(password)
                            .ifPresent(advice -> context.notes().warn(file + ": " + advice));
                    return exists
                            ? new Step(
                                    user.place(),
                                    List.of("~ password of user " + user.name()),
                                    () -> context.client().access().changePassword(user.name(), password))
                            : new Step(
                                    user.place(),
                                    List.of("+ user " + user.name()),
                                    deleted.contains(user.name())
                                            ? List.of("user " + user.name()
                                                    + " was deleted from this cluster and would be re-created")
                                            : List.of(),
                                    List.of(),
                                    () -> context.client().access().createUser(user.name(), password));
                });
    }

    private static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            String password = UsersPasswordCommand.firstLine(in, file.toString());
            if (password.isEmpty()) {
                throw CliException.usage("the first line of " + file + " is empty; it must contain the password");
            }
            return password;
        } catch (IOException e) {
            throw CliException.usage("password-file: " + ErrorReport.of(e).message());
        }
    }
}
