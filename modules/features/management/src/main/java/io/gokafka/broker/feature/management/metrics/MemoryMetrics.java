package io.gokafka.broker.feature.management.metrics;

import io.gokafka.broker.http.Exposition;
import io.gokafka.common.memory.MemoryAccount;
import java.util.List;

/** Metrics for the heap budgets. */
final class MemoryMetrics {
    private MemoryMetrics() {}

    static void writeTo(MemoryAccount account, Exposition out) {
        List<MemoryAccount.Usage> budgets = account.usage();
        out.gauge("gokafka_memory_used_bytes", "Bytes in use, per heap budget.");
        budgets.forEach(each -> out.add(each.used(), "budget", each.name()));
        out.gauge("gokafka_memory_limit_bytes", "Size limit of each heap budget.");
        budgets.forEach(each -> out.add(each.limit(), "budget", each.name()));
        out.counter("gokafka_memory_waits_total", "Reservations that had to wait for memory, per heap budget.");
        budgets.forEach(each -> out.add(each.waits(), "budget", each.name()));
        out.gauge("gokafka_memory_pool_used_bytes", "Bytes in use by the read and cache budgets combined.")
                .add(budgets.stream()
                        .filter(MemoryAccount.Usage::isPooled)
                        .mapToLong(MemoryAccount.Usage::used)
                        .sum());
        out.gauge("gokafka_memory_pool_limit_bytes", "Size limit shared by the read and cache budgets.")
                .add(account.poolLimit());
    }
}
