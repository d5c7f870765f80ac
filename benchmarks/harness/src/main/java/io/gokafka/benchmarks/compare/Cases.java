package io.gokafka.benchmarks.compare;

import java.util.ArrayList;
import java.util.List;

/** All that can be measured, in the order in which it is. */
final class Cases {
    private Cases() {}

    static List<Case> all() {
        List<Case> cases = new ArrayList<>();
        cases.add(LifeCase.MEMORY_IDLE);
        for (int partitions : new int[] {100, 12, 1, 1_000}) {
            cases.add(new CapacityCase(partitions, CapacityCase.Beside.NOTHING));
        }
        cases.add(new CapacityCase(100, CapacityCase.Beside.READERS));
        cases.add(new CapacityCase(12, CapacityCase.Beside.READERS));
        cases.add(new CapacityCase(100, CapacityCase.Beside.RETENTION));
        for (String acks : List.of("all", "1")) {
            for (int recordBytes : new int[] {100, 1_000}) {
                for (int partitions : new int[] {1, 12, 100}) {
                    for (ProduceCase.Batching batching : ProduceCase.Batching.values()) {
                        cases.add(new ProduceCase(acks, recordBytes, partitions, batching));
                    }
                }
            }
        }
        for (String codec : List.of("lz4", "zstd")) {
            cases.add(new CompressionCase(codec, false));
            cases.add(new CompressionCase(codec, true));
        }
        cases.add(new TransactionCase(1_000, 12));
        cases.add(new ConsumeCase(100));
        cases.add(new ConsumeCase(1_000));
        cases.addAll(List.of(LatencyCase.values()));
        cases.add(new CommitLatencyCase());
        cases.add(new SteadyCase(2_000, 12));
        cases.add(new SteadyCase(200, 12));
        cases.add(new SteadyCase(200, 12, new SteadyLoad.Clients(1, false, false)));
        for (int partitions : new int[] {12, 100, 1_000}) {
            cases.add(new SteadyCase(300, partitions));
        }
        cases.add(new SteadyCase(2_000, 1_000));
        cases.add(new SteadyCase(500, 100, new SteadyLoad.Clients(100, false, true)));
        cases.add(new SteadyCase(500, 12, new SteadyLoad.Clients(1, true, true)));
        cases.add(new BacklogCase());
        cases.add(LifeCase.MEMORY_LOADED);
        for (int partitions : new int[] {1, 12}) {
            cases.add(new QueueCase(partitions, 4));
            cases.add(new QueueCase(partitions, 32));
        }

        cases.addAll(List.of(StorageCase.values()));
        // A restart makes a broker cold, so these cases come last.
        cases.add(LifeCase.FAILOVER);
        cases.add(LifeCase.START);
        cases.add(LifeCase.PARTITIONS);
        cases.add(new NewBrokerCase());
        return cases;
    }
}
