package io.gokafka.cli.command;

import io.gokafka.cli.args.Flag;
import io.gokafka.cli.args.FlagAliases;
import io.gokafka.cli.args.Suggestions;
import io.gokafka.cli.command.apply.ApplyCommand;
import io.gokafka.cli.command.apply.ExportCommand;
import io.gokafka.cli.command.backups.BackupsCancelRestoreCommand;
import io.gokafka.cli.command.backups.BackupsCreateCommand;
import io.gokafka.cli.command.backups.BackupsDescribeCommand;
import io.gokafka.cli.command.backups.BackupsListCommand;
import io.gokafka.cli.command.backups.BackupsRestoreCommand;
import io.gokafka.cli.command.backups.BackupsResumeRetentionCommand;
import io.gokafka.cli.command.backups.BackupsStatusCommand;
import io.gokafka.cli.command.backups.BackupsVerifyCommand;
import io.gokafka.cli.command.brokers.BrokersAlterCommand;
import io.gokafka.cli.command.brokers.BrokersBalanceCommand;
import io.gokafka.cli.command.brokers.BrokersDescribeCommand;
import io.gokafka.cli.command.brokers.BrokersDrainCommand;
import io.gokafka.cli.command.brokers.BrokersListCommand;
import io.gokafka.cli.command.brokers.BrokersLogLevelCommand;
import io.gokafka.cli.command.brokers.BrokersLogsCommand;
import io.gokafka.cli.command.brokers.BrokersRaiseLevelCommand;
import io.gokafka.cli.command.brokers.BrokersRemoveCommand;
import io.gokafka.cli.command.brokers.BrokersSettingsCommand;
import io.gokafka.cli.command.brokers.BrokersThrottleCommand;
import io.gokafka.cli.command.brokers.StatusCommand;
import io.gokafka.cli.command.contexts.ContextsAddCommand;
import io.gokafka.cli.command.contexts.ContextsDeleteCommand;
import io.gokafka.cli.command.contexts.ContextsListCommand;
import io.gokafka.cli.command.contexts.ContextsUseCommand;
import io.gokafka.cli.command.groups.GroupsAlterCommand;
import io.gokafka.cli.command.groups.GroupsDeleteCommand;
import io.gokafka.cli.command.groups.GroupsDeleteOffsetsCommand;
import io.gokafka.cli.command.groups.GroupsDescribeCommand;
import io.gokafka.cli.command.groups.GroupsListCommand;
import io.gokafka.cli.command.groups.GroupsRedriveCommand;
import io.gokafka.cli.command.groups.GroupsRemoveMemberCommand;
import io.gokafka.cli.command.groups.GroupsResetCommand;
import io.gokafka.cli.command.groups.GroupsSettingsCommand;
import io.gokafka.cli.command.links.LinksAlterCommand;
import io.gokafka.cli.command.links.LinksCheckCommand;
import io.gokafka.cli.command.links.LinksCreateCommand;
import io.gokafka.cli.command.links.LinksDeleteCommand;
import io.gokafka.cli.command.links.LinksListCommand;
import io.gokafka.cli.command.links.LinksPauseCommand;
import io.gokafka.cli.command.links.LinksPromoteCommand;
import io.gokafka.cli.command.links.LinksResumeCommand;
import io.gokafka.cli.command.links.LinksStatusCommand;
import io.gokafka.cli.command.links.LinksVerifyCommand;
import io.gokafka.cli.command.objects.ObjectStoreCheckCommand;
import io.gokafka.cli.command.queues.QueuesCreateCommand;
import io.gokafka.cli.command.queues.QueuesDescribeCommand;
import io.gokafka.cli.command.queues.QueuesListCommand;
import io.gokafka.cli.command.records.ConsumeCommand;
import io.gokafka.cli.command.records.ProduceCommand;
import io.gokafka.cli.command.schedules.SchedulesCancelCommand;
import io.gokafka.cli.command.schedules.SchedulesListCommand;
import io.gokafka.cli.command.schemas.SchemasCheckCommand;
import io.gokafka.cli.command.schemas.SchemasDeleteCommand;
import io.gokafka.cli.command.schemas.SchemasDiffCommand;
import io.gokafka.cli.command.schemas.SchemasImportCommand;
import io.gokafka.cli.command.schemas.SchemasListCommand;
import io.gokafka.cli.command.schemas.SchemasRegisterCommand;
import io.gokafka.cli.command.schemas.SchemasSettingsCommand;
import io.gokafka.cli.command.schemas.SchemasShowCommand;
import io.gokafka.cli.command.security.AclsAddCommand;
import io.gokafka.cli.command.security.AclsCheckCommand;
import io.gokafka.cli.command.security.AclsListCommand;
import io.gokafka.cli.command.security.AclsRemoveCommand;
import io.gokafka.cli.command.security.QuotasListCommand;
import io.gokafka.cli.command.security.QuotasSetCommand;
import io.gokafka.cli.command.security.SecureCertificateCommand;
import io.gokafka.cli.command.security.SecureInitCommand;
import io.gokafka.cli.command.security.SecureRenewCommand;
import io.gokafka.cli.command.security.SecureRevokeCommand;
import io.gokafka.cli.command.security.UsersDeleteCommand;
import io.gokafka.cli.command.security.UsersListCommand;
import io.gokafka.cli.command.security.UsersPasswordCommand;
import io.gokafka.cli.command.server.ClusterCommand;
import io.gokafka.cli.command.server.JoinCommand;
import io.gokafka.cli.command.server.PluginsListCommand;
import io.gokafka.cli.command.server.ServerCommand;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.storage.StorageConvertCommand;
import io.gokafka.cli.command.storage.StorageDumpCommand;
import io.gokafka.cli.command.storage.StorageForkCommand;
import io.gokafka.cli.command.storage.StorageInspectCommand;
import io.gokafka.cli.command.storage.StorageRecoverCommand;
import io.gokafka.cli.command.storage.StorageRejoinCommand;
import io.gokafka.cli.command.storage.StorageSetAsideCommand;
import io.gokafka.cli.command.storage.StorageVerifyCommand;
import io.gokafka.cli.command.tiering.StoreClaimCommand;
import io.gokafka.cli.command.tiering.TieringResumeDeletionCommand;
import io.gokafka.cli.command.tiering.TieringStatusCommand;
import io.gokafka.cli.command.topics.TopicsAlterCommand;
import io.gokafka.cli.command.topics.TopicsCreateCommand;
import io.gokafka.cli.command.topics.TopicsDeleteCommand;
import io.gokafka.cli.command.topics.TopicsDeleteRecordsCommand;
import io.gokafka.cli.command.topics.TopicsDescribeCommand;
import io.gokafka.cli.command.topics.TopicsElectLeadersCommand;
import io.gokafka.cli.command.topics.TopicsEmptyCommand;
import io.gokafka.cli.command.topics.TopicsListCommand;
import io.gokafka.cli.command.topics.TopicsMoveCommand;
import io.gokafka.cli.command.topics.TopicsMovesCommand;
import io.gokafka.cli.command.topics.TopicsProducersCommand;
import io.gokafka.cli.command.topics.TopicsRecoverCommand;
import io.gokafka.cli.command.topics.TopicsSettingsCommand;
import io.gokafka.cli.command.transactions.TransactionsAbortCommand;
import io.gokafka.cli.command.transactions.TransactionsDescribeCommand;
import io.gokafka.cli.command.transactions.TransactionsListCommand;
import io.gokafka.cli.error.CliException;
import java.util.List;
import java.util.Optional;

/** The commands that there are. Only the one that is asked for is made, as reflection costs start-up time. */
public final class Commands {
    /** In the order of help. */
    public static final List<CommandSpec> ALL = List.of(
            new CommandSpec("cluster", "", "start several brokers on this machine, as one cluster"),
            new CommandSpec("server", "", "start a broker"),
            new CommandSpec("join", "ADDRESS", "start a broker and join the cluster that this address belongs to"),
            new CommandSpec("status", "", "show the cluster at a glance, and what needs attention"),
            new CommandSpec("produce", "[BOOTSTRAP] TOPIC [PARTITION] [VALUE]", "write records to a topic"),
            new CommandSpec("consume", "[BOOTSTRAP] TOPIC [PARTITION]", "read records from a topic"),
            new CommandSpec(
                    "apply", "FILE", "create and change the topics, queues, users, ACLs and quotas of a YAML file"),
            new CommandSpec("export", "", "print the topics, queues, users, ACLs and quotas as such a file"),
            new CommandSpec("contexts add", "NAME", "save a cluster's addresses and login under a name"),
            new CommandSpec("contexts list", "", "list the saved clusters"),
            new CommandSpec("contexts use", "NAME", "choose the cluster of commands that name no other"),
            new CommandSpec("contexts delete", "NAME", "forget a saved cluster"),
            new CommandSpec("topics create", "NAME...", "create a topic"),
            new CommandSpec("topics list", "", "list the topics"),
            new CommandSpec("topics describe", "NAME...", "show a topic's partitions, leaders, offsets and settings"),
            new CommandSpec("topics settings", "NAME", "show all settings of a topic, and where they come from"),
            new CommandSpec("topics alter", "NAME...", "change a topic's settings, partitions or replication factor"),
            new CommandSpec(
                    "topics move", "[NAME]", "reassign a partition, a topic or a broker's replicas, or cancel that"),
            new CommandSpec("topics moves", "", "list the reassignments in progress"),
            new CommandSpec("topics elect-leaders", "[NAME]", "make preferred replicas leaders, of one topic or all"),
            new CommandSpec("topics recover", "NAME", "unclean election for partitions that have lost most replicas"),
            new CommandSpec("topics producers", "NAME", "list the idempotent producers that a partition remembers"),
            new CommandSpec("topics delete-records", "NAME", "permanently delete the oldest records of a partition"),
            new CommandSpec("topics empty", "NAME...", "permanently delete all records of a topic, and keep the topic"),
            new CommandSpec("topics delete", "NAME...", "permanently delete a topic and its data"),
            new CommandSpec("groups list", "", "list the consumer groups and share groups, with their lag"),
            new CommandSpec("groups describe", "NAME", "show a group's members, committed offsets and lag"),
            new CommandSpec("groups settings", "NAME", "show all settings of a group"),
            new CommandSpec("groups alter", "NAME", "change a group's settings, such as its retries and dead letters"),
            new CommandSpec("groups redrive", "NAME", "send a share group's dead letters back"),
            new CommandSpec("groups reset", "NAME", "reset a group's committed offsets"),
            new CommandSpec("groups delete-offsets", "NAME", "delete a group's committed offsets for a topic"),
            new CommandSpec("groups remove-member", "NAME", "remove a member from a group"),
            new CommandSpec("groups delete", "NAME", "delete a group without members, and its offsets"),
            new CommandSpec("queues create", "NAME", "make a work queue with retries and dead letters"),
            new CommandSpec("queues list", "", "list the work queues with their jobs"),
            new CommandSpec("queues describe", "NAME", "show a queue's waiting, retried, dead and lost jobs"),
            new CommandSpec("queues redrive", "NAME", "send a queue's dead letters back"),
            new CommandSpec("schedules list", "[TOPIC]", "list the schedule topics, or the records that wait in one"),
            new CommandSpec("schedules cancel", "TOPIC KEY...", "cancel scheduled records"),
            new CommandSpec("transactions list", "", "list the transactional producers, and what they are doing"),
            new CommandSpec("transactions describe", "NAME", "show a transactional producer and its open transaction"),
            new CommandSpec("transactions abort", "[NAME]", "abort a producer's transaction, or one that hangs"),
            new CommandSpec("schemas list", "[SUBJECT]", "list the subjects of the schema registry, or their versions"),
            new CommandSpec("schemas show", "SCHEMA", "show a schema, named as SUBJECT[@VERSION] or id:N"),
            new CommandSpec("schemas register", "SUBJECT FILE", "add a schema to a subject"),
            new CommandSpec(
                    "schemas check", "SUBJECT FILE", "show whether a subject would accept a schema, and why not"),
            new CommandSpec("schemas diff", "SCHEMA [SCHEMA]", "show the differences between two schemas"),
            new CommandSpec("schemas delete", "SUBJECT", "delete a subject, or one of its versions"),
            new CommandSpec("schemas settings", "[SUBJECT]", "show or change the compatibility level and the mode"),
            new CommandSpec("schemas import", "", "copy another schema registry, with its ids and versions"),
            new CommandSpec("brokers list", "", "list the brokers of the cluster"),
            new CommandSpec("brokers describe", "ID", "show a broker's version, plugins, replicas and disk use"),
            new CommandSpec("brokers logs", "ID", "show the size of each log on a broker"),
            new CommandSpec(
                    "brokers settings", "[ID]", "show the defaults of topics and the limits, with their sources"),
            new CommandSpec("brokers alter", "[ID]", "change those settings while the brokers run"),
            new CommandSpec("brokers log-level", "ID [LEVEL]", "show or change how much a running broker logs"),
            new CommandSpec(
                    "brokers throttle", "[ID]", "show or change how fast partitions are copied to new replicas"),
            new CommandSpec("brokers balance", "", "show, plan, start or pause balance and repair; pin partitions"),
            new CommandSpec("brokers drain", "ID", "move leadership off a broker for its maintenance, or end that"),
            new CommandSpec("brokers raise-level", "[LEVEL]", "finish an upgrade: raise a held feature level for good"),
            new CommandSpec("brokers remove", "ID", "decommission a broker, or cancel that"),
            new CommandSpec("backups create", "", "make a backup of the running cluster"),
            new CommandSpec("backups list", "", "list the backups in an object store"),
            new CommandSpec("backups describe", "BACKUP", "show the topics, sizes and groups of a backup"),
            new CommandSpec("backups status", "", "show the last backup, and a running backup or restore"),
            new CommandSpec("backups verify", "BACKUP", "read and check every object of a backup"),
            new CommandSpec("backups restore", "BACKUP", "restore a cluster or some topics, with the same offsets"),
            new CommandSpec("backups cancel-restore", "", "end a running restore, and delete its topics"),
            new CommandSpec("backups resume-retention", "", "let retention delete the old records of restored topics"),
            new CommandSpec("tiering status", "", "show what tiered topics have on the disks and in the object store"),
            new CommandSpec(
                    "tiering resume-deletion", "", "after a recovery, a copy or a loss, let objects be deleted again"),
            new CommandSpec("links check", "", "show what a link would copy from another cluster, and what not"),
            new CommandSpec("links create", "NAME", "copy another cluster's topics here, with the same offsets"),
            new CommandSpec("links list", "", "list the links"),
            new CommandSpec("links status", "NAME", "show a link's topics, lag, rate and time left"),
            new CommandSpec("links verify", "NAME", "compare the offsets and checksums of copies with their source"),
            new CommandSpec("links promote", "NAME", "make copies writable, once they have caught up"),
            new CommandSpec("links pause", "NAME", "stop reading a link's source"),
            new CommandSpec("links resume", "NAME", "end a pause, and let stopped partitions try again"),
            new CommandSpec("links alter", "NAME", "change a link's rate, topics, addresses or credentials"),
            new CommandSpec("links delete", "NAME", "delete a link"),
            new CommandSpec(
                    "secure init", "", "make a CA, certificates, an admin user, and configurations that use them"),
            new CommandSpec("secure renew", "", "make a new certificate for the brokers"),
            new CommandSpec("secure certificate", "USER", "make a certificate that a user logs in with"),
            new CommandSpec("secure revoke", "[USER]", "revoke the certificates of a user, or one certificate"),
            new CommandSpec("users create", "USER", "create a user with a password"),
            new CommandSpec("users password", "USER", "change a user's password, which ends its sessions"),
            new CommandSpec("users list", "", "list the users that have a password"),
            new CommandSpec("users delete", "USER", "delete a user, which ends its sessions"),
            new CommandSpec("acls allow", "USER", "add ACLs that allow operations to a user"),
            new CommandSpec("acls deny", "USER", "add ACLs that deny operations to a user"),
            new CommandSpec("acls remove", "USER", "remove ACLs of a user"),
            new CommandSpec("acls list", "[USER]", "list the ACLs"),
            new CommandSpec("acls check", "USER", "show whether a user may do something, and why"),
            new CommandSpec("quotas set", "", "limit the bytes and requests of a user or a client id"),
            new CommandSpec("quotas list", "", "list the quotas"),
            new CommandSpec("storage inspect", "DIR", "show what is in a stopped broker's data directory"),
            new CommandSpec("storage verify", "DIR", "read all of a stopped broker's data, and show what is damaged"),
            new CommandSpec("storage dump", "DIR", "show the batches of one log of a stopped broker"),
            new CommandSpec("storage set-aside", "DIR", "list, read or delete the data that a broker has set aside"),
            new CommandSpec("storage rejoin", "DIR", "set a stopped broker's data aside, to rejoin with an empty disk"),
            new CommandSpec("storage fork", "DIR", "make copies of data directories a cluster of their own"),
            new CommandSpec("storage convert", "DIR", "convert a stopped broker's data to another storage plugin"),
            new CommandSpec(
                    "storage recover", "DIR", "last resort: make a cluster of the brokers that have their data"),
            new CommandSpec("object-store check", "[URL]", "show what works in an object store; needs no cluster"),
            new CommandSpec("object-store claim", "", "accept the object store in the place of a store that is lost"),
            new CommandSpec("plugins list", "", "list the plugins that are installed; needs no cluster"),
            new CommandSpec(
                    "completion", "bash|zsh|fish", "print a script that completes commands and flags in a shell"),
            new CommandSpec("version", "", "show the version"),
            new CommandSpec("help", "[COMMAND]", "show what a command does and its flags"));

    private Commands() {}

    /** Makes a command. */
    public static Command create(CommandSpec spec) {
        return switch (spec.name()) {
            case "cluster" -> new ClusterCommand();
            case "server" -> new ServerCommand();
            case "join" -> new JoinCommand();
            case "status" -> new StatusCommand();
            case "produce" -> new ProduceCommand();
            case "consume" -> new ConsumeCommand();
            case "apply" -> new ApplyCommand();
            case "export" -> new ExportCommand();
            case "contexts add" -> new ContextsAddCommand();
            case "contexts list" -> new ContextsListCommand();
            case "contexts use" -> new ContextsUseCommand();
            case "contexts delete" -> new ContextsDeleteCommand();
            case "topics create" -> new TopicsCreateCommand();
            case "topics list" -> new TopicsListCommand();
            case "topics describe" -> new TopicsDescribeCommand();
            case "topics settings" -> new TopicsSettingsCommand();
            case "topics alter" -> new TopicsAlterCommand();
            case "topics move" -> new TopicsMoveCommand();
            case "topics moves" -> new TopicsMovesCommand();
            case "topics elect-leaders" -> new TopicsElectLeadersCommand();
            case "topics recover" -> new TopicsRecoverCommand();
            case "topics producers" -> new TopicsProducersCommand();
            case "topics delete-records" -> new TopicsDeleteRecordsCommand();
            case "topics empty" -> new TopicsEmptyCommand();
            case "topics delete" -> new TopicsDeleteCommand();
            case "groups list" -> new GroupsListCommand();
            case "groups describe" -> new GroupsDescribeCommand();
            case "groups settings" -> new GroupsSettingsCommand();
            case "groups alter" -> new GroupsAlterCommand();
            case "groups redrive", "queues redrive" -> new GroupsRedriveCommand();
            case "groups reset" -> new GroupsResetCommand();
            case "groups delete-offsets" -> new GroupsDeleteOffsetsCommand();
            case "groups remove-member" -> new GroupsRemoveMemberCommand();
            case "groups delete" -> new GroupsDeleteCommand();
            case "queues create" -> new QueuesCreateCommand();
            case "queues list" -> new QueuesListCommand();
            case "queues describe" -> new QueuesDescribeCommand();
            case "schedules list" -> new SchedulesListCommand();
            case "schedules cancel" -> new SchedulesCancelCommand();
            case "transactions list" -> new TransactionsListCommand();
            case "transactions describe" -> new TransactionsDescribeCommand();
            case "transactions abort" -> new TransactionsAbortCommand();
            case "schemas list" -> new SchemasListCommand();
            case "schemas show" -> new SchemasShowCommand();
            case "schemas register" -> new SchemasRegisterCommand();
            case "schemas check" -> new SchemasCheckCommand();
            case "schemas diff" -> new SchemasDiffCommand();
            case "schemas delete" -> new SchemasDeleteCommand();
            case "schemas settings" -> new SchemasSettingsCommand();
            case "schemas import" -> new SchemasImportCommand();
            case "brokers list" -> new BrokersListCommand();
            case "brokers describe" -> new BrokersDescribeCommand();
            case "brokers logs" -> new BrokersLogsCommand();
            case "brokers settings" -> new BrokersSettingsCommand();
            case "brokers alter" -> new BrokersAlterCommand();
            case "brokers log-level" -> new BrokersLogLevelCommand();
            case "brokers throttle" -> new BrokersThrottleCommand();
            case "brokers balance" -> new BrokersBalanceCommand();
            case "brokers drain" -> new BrokersDrainCommand();
            case "brokers raise-level" -> new BrokersRaiseLevelCommand();
            case "brokers remove" -> new BrokersRemoveCommand();
            case "tiering status" -> new TieringStatusCommand();
            case "tiering resume-deletion" -> new TieringResumeDeletionCommand();
            case "object-store claim" -> new StoreClaimCommand();
            case "backups create" -> new BackupsCreateCommand();
            case "backups list" -> new BackupsListCommand();
            case "backups describe" -> new BackupsDescribeCommand();
            case "backups status" -> new BackupsStatusCommand();
            case "backups verify" -> new BackupsVerifyCommand();
            case "backups restore" -> new BackupsRestoreCommand();
            case "backups cancel-restore" -> new BackupsCancelRestoreCommand();
            case "backups resume-retention" -> new BackupsResumeRetentionCommand();
            case "links check" -> new LinksCheckCommand();
            case "links create" -> new LinksCreateCommand();
            case "links list" -> new LinksListCommand();
            case "links status" -> new LinksStatusCommand();
            case "links verify" -> new LinksVerifyCommand();
            case "links promote" -> new LinksPromoteCommand();
            case "links pause" -> new LinksPauseCommand();
            case "links resume" -> new LinksResumeCommand();
            case "links alter" -> new LinksAlterCommand();
            case "links delete" -> new LinksDeleteCommand();
            case "secure init" -> new SecureInitCommand();
            case "secure renew" -> new SecureRenewCommand();
            case "secure certificate" -> new SecureCertificateCommand();
            case "secure revoke" -> new SecureRevokeCommand();
            case "users create" -> new UsersPasswordCommand(true);
            case "users password" -> new UsersPasswordCommand(false);
            case "users list" -> new UsersListCommand();
            case "users delete" -> new UsersDeleteCommand();
            case "acls allow" -> new AclsAddCommand(true);
            case "acls deny" -> new AclsAddCommand(false);
            case "acls remove" -> new AclsRemoveCommand();
            case "acls list" -> new AclsListCommand();
            case "acls check" -> new AclsCheckCommand();
            case "quotas set" -> new QuotasSetCommand();
            case "quotas list" -> new QuotasListCommand();
            case "storage inspect" -> new StorageInspectCommand();
            case "storage verify" -> new StorageVerifyCommand();
            case "storage dump" -> new StorageDumpCommand();
            case "storage set-aside" -> new StorageSetAsideCommand();
            case "storage rejoin" -> new StorageRejoinCommand();
            case "storage fork" -> new StorageForkCommand();
            case "storage convert" -> new StorageConvertCommand();
            case "storage recover" -> new StorageRecoverCommand();
            case "object-store check" -> new ObjectStoreCheckCommand();
            case "plugins list" -> new PluginsListCommand();
            case "completion" -> new CompletionCommand();
            case "version" -> new VersionCommand();
            case "help" -> new HelpCommand();
            default -> throw new IllegalArgumentException(spec.name());
        };
    }

    /**
     * Words with the command in our terms, where people name it as other tools do.
     *
     * @throws CliException when another command does what is wanted
     */
    public static List<String> translated(List<String> words) {
        boolean ours = find(words.getFirst()).isPresent()
                || (words.size() > 1
                        && find(words.getFirst() + " " + words.get(1)).isPresent());
        if (ours && words.size() > 1 && words.getFirst().equals("cluster")) {
            var _ = CommandAliases.translate(words.subList(1, words.size())); // "cluster info" is told what to type
        }
        return ours ? words : CommandAliases.translate(words);
    }

    /** What else is taken for the flags of a command. */
    public static FlagAliases aliases(CommandSpec spec, List<Flag> flags) {
        return FlagAliasTable.of(spec, flags);
    }

    /**
     * The command that some words begin with.
     *
     * @throws CliException that lists what there is
     */
    public static CommandSpec named(List<String> words) {
        String first = words.getFirst();
        Optional<CommandSpec> single = find(first);
        if (single.isPresent()) {
            return single.get();
        }
        List<String> within = under(first);
        if (within.isEmpty()) {
            throw unknown(first);
        }
        if (words.size() < 2) {
            throw CliException.usage("'" + first + "' needs one of " + String.join(", ", within)
                    + " behind it; see 'gokafka help " + first + "'");
        }
        return find(first + " " + words.get(1)).orElseThrow(() -> unknownWithin(first, words.get(1), within));
    }

    /** The commands whose name is a word, or begins with it: all that {@code help topics} is about. */
    public static List<CommandSpec> about(String word) {
        return ALL.stream()
                .filter(spec -> spec.name().equals(word) || spec.name().startsWith(word + " "))
                .toList();
    }

    private static Optional<CommandSpec> find(String name) {
        return ALL.stream().filter(spec -> spec.name().equals(name)).findFirst();
    }

    /** The second words of the commands that begin with a word. */
    static List<String> under(String group) {
        return ALL.stream()
                .map(CommandSpec::name)
                .filter(name -> name.startsWith(group + " "))
                .map(name -> name.substring(group.length() + 1))
                .toList();
    }

    private static CliException unknown(String word) {
        List<String> firsts =
                ALL.stream().map(spec -> spec.name().split(" ")[0]).distinct().toList();
        if (word.startsWith("-")) {
            return CliException.usage("a command comes before its flags, and '" + word + "' is none; commands are "
                    + String.join(", ", firsts) + "; see 'gokafka help'");
        }
        return CliException.usage("unknown command '" + word + "'" + Suggestions.didYouMean(word, firsts)
                + "; commands are " + String.join(", ", firsts) + "; see 'gokafka help'");
    }

    private static CliException unknownWithin(String group, String word, List<String> within) {
        return CliException.usage("unknown command '" + group + " " + word + "'"
                + Suggestions.didYouMean(word, within) + "; '" + group + "' has " + String.join(", ", within)
                + "; see 'gokafka help " + group + "'");
    }
}
