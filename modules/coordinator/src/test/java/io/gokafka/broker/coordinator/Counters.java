package io.gokafka.broker.coordinator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.record.Record;
import io.gokafka.broker.state.ReplicatedState;
import io.gokafka.broker.state.StateRecord;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A small but whole coordinator: it counts how often each key was incremented. */
final class Counters implements Coordinator {
    /** A reserved name that no feature uses. */
    static final String TOPIC = "__cluster_metadata";

    static final CoordinatorType<State, Counters> TYPE = new CoordinatorType<>(
            "counters", "counter", TOPIC, Counters.class, InstantSource.system(), State::new, Counters::new);

    private static final CoordinatorErrors ERRORS = new CoordinatorErrors("this broker does not have the counter");

    /** The key of each increment. */
    static final class State implements ReplicatedState {
        private final List<String> increments = new ArrayList<>();

        CoordinatorResult<Integer> increment(String key) {
            StateRecord record = new StateRecord(key.getBytes(UTF_8), new byte[0]);
            return CoordinatorResult.of(List.of(record), count(key) + 1);
        }

        int count(String key) {
            return Collections.frequency(increments, key);
        }

        @Override
        public void replay(Record record) {
            increments.add(Objects.requireNonNull(record.keyText()));
        }

        @Override
        public byte[] image() {
            return String.join("\n", increments).getBytes(UTF_8);
        }

        @Override
        public void restore(byte[] image) {
            increments.clear();
            new String(image, UTF_8).lines().forEach(increments::add);
        }
    }

    final CoordinatorContext<State> context;
    final Decider<State> decider;
    final AtomicInteger ticks = new AtomicInteger();
    final List<Boolean> leadership = new CopyOnWriteArrayList<>();

    Counters(CoordinatorContext<State> context) {
        this.context = context;
        this.decider = new Decider<>(context.operations());
    }

    CompletableFuture<Integer> increment(String key) {
        return ERRORS.translate(() -> decider.decide(key, state -> state.increment(key)));
    }

    CompletableFuture<List<String>> keys() {
        return ERRORS.translate(() -> context.operations()
                .readConfirmed(state -> state.increments.stream().distinct().toList()));
    }

    @Override
    public CompletableFuture<Void> tick() {
        ticks.incrementAndGet();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onLeadership(boolean leading) {
        leadership.add(leading);
    }
}
