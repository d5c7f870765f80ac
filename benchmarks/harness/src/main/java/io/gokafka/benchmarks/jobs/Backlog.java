package io.gokafka.benchmarks.jobs;

import io.gokafka.benchmarks.peer.CpuTime;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Sizes a contender's backlogs by its last speed, and times how fast its workers drain them. Threading: for one thread. */
final class Backlog {
    /** The CPU time of a contender's servers since their start. */
    interface Servers {
        CpuTime cpu() throws IOException;
    }

    private final Servers servers;
    private double rate;

    /** @param firstRate a guess, in jobs per second */
    Backlog(Servers servers, double firstRate) {
        this.servers = servers;
        this.rate = firstRate;
    }

    /** How many jobs last for about this long. */
    int size(Duration time) {
        return (int) Math.max(1_000, rate * time.toSeconds());
    }

    /** Waits for the end of a backlog. Its first and last tenth are not timed, because not all workers are busy then. */
    Map<String, Double> drain(Crew crew, int jobs) throws IOException, InterruptedException {
        crew.await(jobs / 10);
        CpuTime before = servers.cpu();
        long first = crew.done();
        long start = System.nanoTime();
        crew.await(jobs - jobs / 10);
        long timed = crew.done() - first;
        long nanos = System.nanoTime() - start;
        CpuTime cpu = servers.cpu().minus(before);
        crew.await(jobs);
        return figures(timed, Duration.ofNanos(nanos), cpu);
    }

    /** The rows for a run, which also sizes the next one. */
    Map<String, Double> figures(long jobs, Duration time, CpuTime cpu) {
        rate = jobs * 1e9 / time.toNanos();
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put("jobs/s", rate);
        figures.put("CPU time of the brokers per job, µs", cpu.total().toMillis() * 1e3 / jobs);
        figures.put(Duel.COMPILING, cpu.compilingPercent());
        return figures;
    }
}
