package io.gokafka.distribution.apply;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.Request;
import io.gokafka.cli.InProcessCommand;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.TestCluster;
import io.gokafka.kit.process.Image;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The laws of {@code apply} over random files, defaults and changes by hand. {@code -Dapply.seed=N -Dapply.seeds=1}
 * repeats one seed.
 *
 * <p>These laws must hold on a secured broker:
 *
 * <ul>
 *   <li>After a run, a check finds nothing. A check with {@code --prune} names each value that stays.
 *   <li>A check succeeds exactly when each declared value is the cluster's own.
 *   <li>An export that is applied to an empty cluster gives the same export, also under other defaults.
 *   <li>A run that is cut off after each change converges when the run is repeated.
 *   <li>Without {@code --force}, no denial is removed.
 * </ul>
 */
@Tag("long")
final class ApplyLawsIT {
    private static final int FILES = 3;
    private static final int CHANGES_BY_HAND = 4;

    @Test
    void lawsHold(@TempDir Path folder) throws Exception {
        assertEquals(0, Image.built().run(folder, Map.of(), "secure", "init").exit());
        try (TestCluster cluster = new TestCluster(folder, "offsets-topic-partitions=1", "share-topic-partitions=1")) {
            cluster.add().start("--config", "secure/broker.properties");
            cluster.awaitReady(cluster.node(0));
            try (KillableConnector connector = new KillableConnector(ClientConfig.of(cluster.bootstrap())
                            .withSecurityOf(folder.resolve("secure/client.properties")));
                    GokafkaClient client = connector.connect()) {
                int first = Integer.getInteger("apply.seed", 1);
                for (int seed = first; seed < first + Integer.getInteger("apply.seeds", 3); seed++) {
                    assertDoesNotThrow(
                            new History(new Random(seed), connector, new Operator(client))::run, "seed " + seed);
                }
            }
        }
    }

    private record History(Random random, KillableConnector connector, Operator operator) {
        void run() {
            operator.deleteAll();
            operator.changeDefaults(random);
            killedRunsEndAsOneRunDoes(new RandomFile(random, 1));
            for (int number = 1; number <= FILES; number++) {
                RandomFile file = new RandomFile(random, Math.min(number, 2));
                checkFindsNothingAfterARun(file, RandomFile.one(random, List.of("", " --prune", " --prune-all")));
                for (int change = 0; change < CHANGES_BY_HAND; change++) {
                    operator.changeSomething(random);
                    matchesExactlyWhenEachDeclaredValueIsOwn(file);
                }
                denialsStayWithoutForce(file);
            }
            exportGivesTheSameExport();
        }

        private void killedRunsEndAsOneRunDoes(RandomFile file) {
            expect(0, file.text(), "apply - --force"); // the ACLs of an earlier history were removed
            Set<Fact> whole = operator.facts();
            operator.deleteAll();
            killAtEachChange(file.text(), "apply - --force");
            assertEquals(whole, operator.facts(), file.text());
        }

        private void checkFindsNothingAfterARun(RandomFile file, String pruning) {
            Set<Fact> before = operator.facts();
            if (random.nextBoolean()) {
                killAtEachChange(file.text(), "apply - --force" + pruning);
            } else {
                expect(0, file.text(), "apply - --force" + pruning);
            }
            Image.Result check = expect(0, file.text(), "apply - --check" + pruning);
            Set<Fact> after = operator.facts();
            file.facts().forEach(fact -> assertTrue(after.contains(fact), fact + " is missing"));
            before.stream()
                    .filter(fact -> !file.names(fact))
                    .forEach(fact -> assertTrue(after.contains(fact), fact + " is gone"));
            if (!pruning.isEmpty()) {
                after.stream()
                        .filter(fact -> file.names(fact) && !file.facts().contains(fact) && !isOfEachQueue(fact))
                        .forEach(fact -> {
                            assertTrue(
                                    pruning.equals(" --prune") || fact.name().equals("deletion.protection"),
                                    fact + " stays");
                            assertTrue(
                                    check.out().contains("except")
                                            && check.err().contains("keeps " + fact.name()),
                                    fact + " is not named: " + check);
                        });
            }
        }

        private static boolean isOfEachQueue(Fact fact) {
            return (fact.name() + "=" + fact.value())
                    .matches("errors.*|.*=earliest|.*=read_committed|share.retry.backoff.ms=1000");
        }

        private void matchesExactlyWhenEachDeclaredValueIsOwn(RandomFile file) {
            Set<Fact> facts = operator.facts();
            expect(facts.containsAll(file.facts()) ? 0 : 4, file.text(), "apply - --detailed-exit-code");
            assertEquals(facts, operator.facts(), "a check changes nothing");
        }

        private void denialsStayWithoutForce(RandomFile file) {
            Set<Fact> before = operator.facts();
            Image.Result result = command(file.text(), "apply - --prune");
            Set<Fact> after = operator.facts();
            assertTrue(
                    result.exit() == 0 || (result.err().contains("--force") && after.equals(before)),
                    result.toString());
            before.stream()
                    .filter(fact -> fact.value().startsWith("deny"))
                    .forEach(fact -> assertTrue(after.contains(fact), fact + " is gone"));
        }

        private void exportGivesTheSameExport() {
            Set<Fact> facts = operator.facts();
            String exported = expect(0, "", "export").out();
            assertEquals("", expect(0, exported, "apply - --check --prune-all").err());
            operator.deleteAll();
            operator.changeDefaults(random);
            expect(0, exported, "apply - --force");
            assertEquals(exported, expect(0, "", "export").out());
            assertEquals(facts, operator.facts());
        }

        /** Each run is killed after its first change that no earlier run has sent. */
        private void killAtEachChange(String file, String line) {
            Set<Request<?>> sent = ConcurrentHashMap.newKeySet();
            connector.killAfter(sent::add);
            int kills = 0;
            for (Image.Result result = command(file, line); result.exit() != 0; result = command(file, line)) {
                kills++;
                assertTrue(result.err().contains("killed") && kills < 100, file + result);
            }
            assertEquals(sent.size(), kills, "a killed run must not report success");
            connector.killAfter(_ -> false);
        }

        private Image.Result expect(int exit, String file, String line) {
            Image.Result result = command(file, line);
            assertEquals(exit, result.exit(), () -> line + ": " + result + "\n" + file);
            return result;
        }

        private Image.Result command(String file, String line) {
            return InProcessCommand.run(connector, file, line.split(" "));
        }
    }
}
