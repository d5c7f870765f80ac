package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands and flags that users of other tools type. */
@Timeout(60)
class AliasesTest {
    private final FakeCluster cluster = new FakeCluster().withTopic("t", 2);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            topics ls                                           | topics list
            topic list --json                                   | topics list --output json
            topics --list -b h:1                                | topics list
            kafka-topics.sh --bootstrap-server h:1 --list       | topics list
            -b h:1 --json topics list                           | topics list --output json
            --bootstrap-server=h:1 consume t                    | consume t
            -b h:1 topics --list                                | topics list
            list topics -o json                                 | topics list --output json
            topic describe -t t                                 | topics describe t
            topics --describe --topic t                         | topics describe t
            consume -t t --from-beginning                       | consume t
            consume -b h:1 -t t -p 0 -o 1 -e                    | consume t 0 --from 1
            topic consume t -n1 -o start                        | consume t --max-messages 1 --from beginning
            consume t -f %p:%o:%s\\n                             | consume t --format %p:%o:%v
            consume t --format json -n 1                        | consume t --output json --max-messages 1
            group ls                                            | groups list
            groups --describe --group g                         | groups describe g
            kafka-consumer-groups --describe --group g          | groups describe g
            broker ls                                           | brokers list
            help topic                                          | help topics
            kafka-topics --help                                 | topics --help
            """)
    void aliasesDoWhatIsMeant(String alias, String ours) {
        shell().input("a\nb\nc\n").run("produce", "t", "0");
        shell().run("groups", "reset", "g", "--topic", "t", "--to", "1", "--partition", "0", "--create");

        Shell.Result expected = shell().run(ours.split(" "));
        Shell.Result result = shell().run(alias.split(" "));

        assertEquals(0, expected.code(), expected.err());
        assertEquals(expected.out(), result.out(), result.err());
        assertEquals(0, result.code());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            kafka-console-consumer --topic t   | use gokafka consume TOPIC
            -L -b h:1                          | use gokafka brokers list or gokafka topics list
            -b h:1 -t t -C                     | use gokafka consume TOPIC
            cluster info                       | use gokafka brokers list
            topics describe h:1 t              | to specify a broker, use --bootstrap-server h:1
            start                              | use gokafka cluster for several brokers
            topics list --zookeeper h:1        | use --bootstrap-server HOST:PORT
            produce t --property parse.key=true | use --key-separator :
            consume t --property print.key=true | use --format '%k:%v'
            consume t --timeout-ms 1000        | omit it
            topics --topic t                   | 'topics' requires a subcommand before its flags: create, list,
            """)
    void whatWouldMeanSomethingElseIsToldWithWhatToType(String alias, String advice) {
        Shell.Result result = Shell.alone().run(alias.split(" "));

        assertTrue(result.err().contains(advice), result.err());
        assertEquals(2, result.code());
    }

    @Test
    void topicsAreCreatedAndDeletedAsWithOtherTools() {
        String created = "created topic x with 3 partitions";
        assertTrue(shell().run("topic", "create", "x", "-p", "3").out().startsWith(created));
        assertEquals("deleted topic x\n", shell().run("topics", "rm", "x").out());
        assertTrue(shell().run("kafka-topics", "--create", "--topic", "x", "--partitions", "3")
                .out()
                .startsWith(created));
        assertEquals("deleted topic x\n", shell().run("delete", "topic", "x").out());
    }

    @Test
    void kafkasWayToResetOffsetsChangesNothingWithoutExecute() {
        shell().input("a\nb\n").run("produce", "t", "0");
        String words = "kafka-consumer-groups --reset-offsets --group t --topic t --to-latest --create -p 0";

        assertTrue(shell().run((words + " --json").split(" ")).out().startsWith("{\"dryRun\":true,"));
        assertTrue(shell().run((words + " --json --execute").split(" ")).out().startsWith("{\"dryRun\":false,"));
    }

    @Test
    void flagsOfOursAndTheirValuesAreNoAliases() {
        shell().run("produce", "t", "0", "--key", "-t", "v");
        shell().run("produce", "t", "0", "--", "-k");

        assertEquals(
                "-t=v\n=-k\n", shell().run("consume", "t", "--format", "%k=%v").out());
    }

    private Shell shell() {
        return new Shell(cluster);
    }
}
