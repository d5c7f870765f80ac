package io.gokafka.broker.lifecycle;

import io.gokafka.api.config.Settings;
import io.gokafka.api.request.AlterLogLevels;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.Requests;
import io.gokafka.api.security.ThrottledRequests;
import io.gokafka.broker.config.MonitoringKeys;
import io.gokafka.broker.feature.management.console.Backend;
import io.gokafka.broker.feature.management.console.ClusterRequests;
import io.gokafka.broker.feature.management.console.Site;
import io.gokafka.broker.feature.management.metrics.LogLevels;
import io.gokafka.broker.feature.management.metrics.Meters;
import io.gokafka.broker.feature.management.metrics.MetricsPage;
import io.gokafka.broker.feature.management.survey.Denials;
import io.gokafka.broker.feature.management.survey.Surveyor;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.request.TopicIndex;
import io.gokafka.broker.security.BrokerSecurity;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Puts metrics, surveys and the console together. It is made before the listeners, which it counts for, and is started with the core. */
final class Monitoring {
    private static final Duration FOR_STATUS = Duration.ofSeconds(4);

    private final Settings settings;
    private final RequestRouter router;
    private final TopicIndex topics;
    private final BrokerSecurity security;
    private final Meters meters;
    private final LogLevels levels;

    Monitoring(Settings settings, RequestRouter router, TopicIndex topics, BrokerSecurity security) {
        this.settings = settings;
        this.router = router;
        this.topics = topics;
        this.security = security;
        meters = new Meters(settings.get(MonitoringKeys.METRICS), topics);
        levels = new LogLevels(settings);
    }

    Meters meters() {
        return meters;
    }

    /** Adds its handlers and pages; the caller closes what is returned. */
    Surveyor start(Surveyor.Sources sources, LongSupplier elections, StatusView status) {
        Surveyor surveyor = new Surveyor(sources, meters.isOn());
        router.addBlocking(DescribeUsage.class, (_, _) -> sources.usage().describe());
        router.addBlocking(
                DescribeStatus.class,
                (_, client) -> new Denials(security.ports().rights(), client).status(surveyor.fresh(FOR_STATUS)));
        router.addBlocking(AlterLogLevels.class, (request, _) -> levels.alter(request));
        Requests anywhere = security.guard(
                new ClusterRequests(sources.self(), meters.watch(router), sources.cluster(), sources.peers()), topics);
        Backend backend = new Backend(
                sources.self(),
                new ThrottledRequests(anywhere, security.quotas()),
                security.ports(),
                surveyor,
                sources.metadata()::image,
                sources.cluster(),
                sources.clock());
        MetricsPage metrics = new MetricsPage(sources.self(), meters, surveyor, sources.usage(), security, elections);
        status.serve(new Site(settings, backend, metrics));
        return surveyor;
    }
}
