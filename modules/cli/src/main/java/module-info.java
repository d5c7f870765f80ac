/**
 * The command line: it starts brokers, and uses them through the client.
 *
 * <p>A command is a class below {@code io.gokafka.cli.command} with annotated fields, which JCommander sets by reflection; therefore
 * those packages, and no others, are open to JCommander. Transports are plugins: nothing here depends on one.
 */
module io.gokafka.cli {
    requires com.google.gson;
    requires io.gokafka.api;
    requires io.gokafka.common;
    requires io.gokafka.broker;
    requires io.gokafka.client;
    requires io.gokafka.feature.contract; // operations that the console has too, and other schema registries
    requires java.logging;
    requires java.management;
    requires jdk.management;
    requires jcommander;
    requires org.snakeyaml.engine;
    requires static org.jspecify;

    opens io.gokafka.cli.command to
            jcommander;
    opens io.gokafka.cli.command.apply to
            jcommander;
    opens io.gokafka.cli.command.backups to
            jcommander;
    opens io.gokafka.cli.command.brokers to
            jcommander;
    opens io.gokafka.cli.command.contexts to
            jcommander;
    opens io.gokafka.cli.command.groups to
            jcommander;
    opens io.gokafka.cli.command.links to
            jcommander;
    opens io.gokafka.cli.command.objects to
            jcommander;
    opens io.gokafka.cli.command.queues to
            jcommander;
    opens io.gokafka.cli.command.records to
            jcommander;
    opens io.gokafka.cli.command.schedules to
            jcommander;
    opens io.gokafka.cli.command.schemas to
            jcommander;
    opens io.gokafka.cli.command.security to
            jcommander;
    opens io.gokafka.cli.command.server to
            jcommander;
    opens io.gokafka.cli.command.shared to
            jcommander;
    opens io.gokafka.cli.command.storage to
            jcommander;
    opens io.gokafka.cli.command.tiering to
            jcommander;
    opens io.gokafka.cli.command.topics to
            jcommander;
    opens io.gokafka.cli.command.transactions to
            jcommander;

    // The JDK makes the log manager by its name.
    exports io.gokafka.cli.local to
            java.logging;
}
