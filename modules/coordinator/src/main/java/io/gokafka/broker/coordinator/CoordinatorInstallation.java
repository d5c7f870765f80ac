package io.gokafka.broker.coordinator;

import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.hosting.InternalTopic;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.thread.Worker;

/** Installs a type of coordinator in a broker. */
public final class CoordinatorInstallation {
    private CoordinatorInstallation() {}

    /**
     * Adds the coordinators' internal topic and the job that ticks them.
     *
     * @param partitions the number of partitions to create the topic with
     * @param since the feature level from which all brokers know the topic
     * @return the runtime that the feature's handlers use to find coordinators
     */
    public static <C extends Coordinator> CoordinatorRuntime<C> install(
            FeatureContext context, CoordinatorType<?, C> type, int partitions, FeatureLevel since) {
        Kernel kernel = context.kernel();
        CoordinatorRuntime<C> runtime = new CoordinatorRuntime<>(
                type, kernel.metadata(), kernel.hosted(), kernel.directory(), kernel.router()::isOpen);
        context.addInternalTopic(new InternalTopic(type.topic(), type.name(), partitions, since, runtime::open));
        context.addJob(
                Worker.whileActive(type.name() + "-ticks", CoordinatorRuntime.TICK_INTERVAL, runtime.activity(), () -> {
                    var _ = runtime.tick(); // a slow partition does not hold up the others
                }));
        return runtime;
    }
}
