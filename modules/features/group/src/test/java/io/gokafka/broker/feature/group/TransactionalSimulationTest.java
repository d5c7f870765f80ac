package io.gokafka.broker.feature.group;

import static io.gokafka.broker.feature.group.GroupWorld.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TransactionRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Producers that commit offsets, answers of their coordinator that are late, markers that come late and again, and new terms, in random order.
 * Readers see the offset that was stored last, of those that took effect.
 */
final class TransactionalSimulationTest {
    private static final int STEPS = 400;
    private static final List<String> GROUPS = List.of("one", "two");

    /** An offset that some producer wants to commit. */
    private record Write(int producer, String group, TopicPartition partition, long offset) {}

    /** It is stored; of a partition the one of the highest rank counts. The transaction is 0 when there is none. */
    private record Stored(Write write, long rank, long transaction) {}

    /** The coordinator was asked about a write, and answers when the time has come. */
    private record Question(Write write, CompletableFuture<Long> answer) {}

    /** What the coordinator knows of a producer. */
    private static final class Transaction {
        private long number = 1;
        private boolean ending;
        private boolean commits;
    }

    private final GroupWorld world = new GroupWorld();
    private final List<Transaction> transactions = List.of(new Transaction(), new Transaction(), new Transaction());
    private final List<Question> questions = new ArrayList<>();
    private final Map<Question, Long> answers = new HashMap<>();
    private final List<TransactionMarker> delivered = new ArrayList<>();
    private final List<Stored> waiting = new ArrayList<>();
    private final Map<String, Map<TopicPartition, Stored>> expected = new HashMap<>();
    private Optional<Write> asking = Optional.empty();
    private long answered;
    private long offset;
    private long stored;
    private int ended;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void whatIsReadIsWhatCommittedTransactionsWrote(long seed) {
        Random random = new Random(seed);
        world.topics.put("t", 2);
        world.check = (transaction, producer, partition) -> {
            questions.add(new Question(asking.orElseThrow(), new CompletableFuture<>()));
            return questions.getLast().answer();
        };
        for (int step = 0; step < STEPS; step++) {
            step(random);
            assertOffsets();
        }
        while (!questions.isEmpty()) {
            answer(questions.getFirst());
        }
        for (int producer = 0; producer < transactions.size(); producer++) {
            end(producer, true);
            mark(producer);
        }
        assertOffsets();
        assertEquals(Set.of(), world.operations.replica().groupsPending());
        assertTrue(ended > 10, ended + " transactions");
    }

    private void step(Random random) {
        int producer = random.nextInt(transactions.size());
        switch (random.nextInt(14)) {
            case 0, 1, 2 -> commit(write(random, producer));
            case 3, 4 -> oneOf(questions, random).ifPresent(this::decide);
            case 5, 6, 7 -> oneOf(questions, random).ifPresent(this::answer);
            case 8, 9 -> end(producer, random.nextBoolean());
            case 10, 11 -> mark(producer);
            case 12 -> oneOf(delivered, random).ifPresent(this::send);
            default -> {
                if (random.nextInt(5) == 0) {
                    world.coordinator().onLeadership(false);
                    world.operations.failOver();
                    world.coordinator().onLeadership(true);
                } else {
                    commitPlainly(write(random, producer));
                }
            }
        }
    }

    private Write write(Random random, int producer) {
        return new Write(
                producer,
                GROUPS.get(random.nextInt(GROUPS.size())),
                new TopicPartition("t", random.nextInt(2)),
                ++offset);
    }

    private static <T> Optional<T> oneOf(List<T> all, Random random) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    private void commit(Write write) {
        asking = Optional.of(write);
        var _ = send(
                        write,
                        Optional.of(new CommitOffsets.InTransaction(
                                new TransactionRef("copier", true), new ProducerIdentity(write.producer(), (short) 0))))
                .thenAccept(_ -> waiting.add(new Stored(write, ++stored, answered)));
    }

    private void commitPlainly(Write write) {
        result(send(write, Optional.empty()));
        takeEffect(new Stored(write, ++stored, 0));
    }

    private CompletableFuture<CommitOffsets.Result> send(Write write, Optional<CommitOffsets.InTransaction> in) {
        return world.coordinator()
                .commit(new CommitOffsets(
                        write.group(),
                        Optional.empty(),
                        Map.of(write.partition(), CommittedOffset.of(write.offset())),
                        in));
    }

    /** The coordinator makes up its mind; the answer is on its way. */
    private void decide(Question question) {
        Transaction transaction = transactions.get(question.write().producer());
        answers.putIfAbsent(question, transaction.ending ? 0 : transaction.number);
    }

    /** The answer arrives; after that the offset is stored, refused, or asked about again. */
    private void answer(Question question) {
        decide(question);
        questions.remove(question);
        long number = Optional.ofNullable(answers.remove(question)).orElseThrow();
        asking = Optional.of(question.write());
        if (number == 0) {
            question.answer()
                    .completeExceptionally(new RequestException(ErrorCode.CONCURRENT_TRANSACTIONS, "it is ending"));
        } else {
            answered = number;
            question.answer().complete(number);
        }
    }

    private void end(int producer, boolean commits) {
        Transaction transaction = transactions.get(producer);
        if (!transaction.ending) {
            transaction.ending = true;
            transaction.commits = commits;
        }
    }

    /** The marker arrives for the first time. */
    private void mark(int producer) {
        Transaction transaction = transactions.get(producer);
        if (!transaction.ending) {
            return;
        }
        TransactionMarker marker =
                new TransactionMarker(producer, (short) 0, transaction.commits, 1, transaction.number);
        send(marker);
        delivered.add(marker);
        List<Stored> done =
                waiting.stream().filter(s -> s.write().producer() == producer).toList();
        waiting.removeAll(done);
        for (Stored each : done) {
            assertEquals(transaction.number, each.transaction());
            if (transaction.commits) {
                takeEffect(each);
            }
        }
        transaction.number++;
        transaction.ending = false;
        ended++;
    }

    private void send(TransactionMarker marker) {
        result(world.coordinator().endTransaction(marker));
    }

    private void takeEffect(Stored stored) {
        expected.computeIfAbsent(stored.write().group(), _ -> new HashMap<>())
                .merge(stored.write().partition(), stored, (a, b) -> a.rank() > b.rank() ? a : b);
    }

    private void assertOffsets() {
        for (String group : GROUPS) {
            Map<TopicPartition, Long> read = new HashMap<>();
            result(world.fetch(new FetchOffsets(group, Optional.empty())))
                    .offsets()
                    .forEach((partition, committed) -> read.put(partition, committed.offset()));
            Map<TopicPartition, Long> right = new HashMap<>();
            expected.getOrDefault(group, Map.of())
                    .forEach((partition, last) ->
                            right.put(partition, last.write().offset()));
            assertEquals(right, read);
        }
    }
}
