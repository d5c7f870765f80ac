package io.gokafka.broker.feature.links.source;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.SourceSettings;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.request.Kernel;
import io.gokafka.common.file.FileErrors;
import io.gokafka.common.request.AskForSourceSettings;
import io.gokafka.common.request.ShareSourceSettings;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Distributes source settings among brokers. Thread-safe; blocks. */
final class SettingsExchange {
    private static final System.Logger LOG = System.getLogger(SettingsExchange.class.getName());
    private static final Duration ONE_TRY = Duration.ofSeconds(3);

    private final Kernel kernel;
    private final SettingsFiles files;

    SettingsExchange(Kernel kernel, SettingsFiles files) {
        this.kernel = kernel;
        this.files = files;
    }

    /** Stores settings on all responding brokers, and throws {@link RequestException} unless a majority has them on disk. */
    void spread(UUID id, SourceSettings settings) throws InterruptedException {
        write(id, settings);
        List<BrokerId> others = others();
        List<BrokerId> silent = new ArrayList<>();
        for (BrokerId broker : others) {
            if (!send(broker, new ShareSourceSettings(id, settings.values()), ONE_TRY)) {
                silent.add(broker);
            }
        }
        if (2 * silent.size() > others.size()) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE,
                    "a majority of the brokers must store the source's settings, but " + silent
                            + " did not: start those brokers and try again");
        }
    }

    /** Asks the other brokers until one sends the settings. */
    void obtain(UUID id) throws InterruptedException, IOException {
        for (BrokerId broker : others()) {
            if (send(broker, new AskForSourceSettings(id, kernel.self()), ONE_TRY.multipliedBy(2))
                    && files.read(id).isPresent()) {
                return;
            }
        }
    }

    ShareSourceSettings.Result receive(ShareSourceSettings request, RequestContext context) {
        checkIsBroker(context);
        write(request.id(), new SourceSettings(request.settings()));
        return new ShareSourceSettings.Result();
    }

    AskForSourceSettings.Result supply(AskForSourceSettings request, RequestContext context)
            throws InterruptedException {
        checkIsBroker(context);
        Optional<SourceSettings> settings;
        try {
            settings = files.read(request.id());
        } catch (IOException e) {
            throw new RequestException(
                    ErrorCode.STORAGE_ERROR, "cannot read the source's settings: " + FileErrors.explain(e));
        }
        if (settings.isPresent()) {
            var _ = kernel.peers()
                    .ask(
                            request.broker(),
                            new ShareSourceSettings(request.id(), settings.get().values()),
                            ONE_TRY);
        }
        return new AskForSourceSettings.Result();
    }

    private void checkIsBroker(RequestContext context) {
        if (!kernel.leader().isProven(context)) {
            throw new RequestException(ErrorCode.CLUSTER_DENIED, "only brokers may exchange source settings");
        }
    }

    private void write(UUID id, SourceSettings settings) {
        try {
            files.write(id, settings);
        } catch (IOException e) {
            throw new RequestException(
                    ErrorCode.STORAGE_ERROR,
                    "broker '" + kernel.self() + "' cannot store the source's settings: " + FileErrors.explain(e));
        }
    }

    private boolean send(BrokerId broker, Request<?> request, Duration timeout) throws InterruptedException {
        try {
            var _ = kernel.peers().ask(broker, request, timeout);
            return true;
        } catch (RequestException e) {
            LOG.log(Level.DEBUG, "Failed to exchange source settings with broker {0}: {1}", broker, e.getMessage());
            return false;
        }
    }

    private List<BrokerId> others() {
        return kernel.metadata().image().brokers().stream()
                .map(ClusterRecord.BrokerRegistered::id)
                .filter(id -> !id.equals(kernel.self()))
                .toList();
    }
}
