package io.gokafka.broker.feature.management.console;

import static io.gokafka.broker.http.HttpLogin.isAnonymous;

import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.config.MonitoringKeys;
import io.gokafka.broker.config.MonitoringKeys.ConsoleMode;
import io.gokafka.broker.config.MonitoringKeys.RecordsShown;
import io.gokafka.broker.datadir.ConsoleToken;
import io.gokafka.broker.http.HttpLogin;
import io.gokafka.broker.http.HttpRequest;
import io.gokafka.broker.http.KnownHosts;
import java.util.Optional;

/**
 * Decides who may use the console for what, before ACLs apply. Any web page can make a browser send requests to a loopback address, and can
 * point its own host name there. So host names are checked, and changes need a header that other sites cannot send. A local proxy can
 * expose a loopback port without leaving a trace in the request, so only the {@link ConsoleToken} in that header marks a visitor as local.
 */
final class ConsoleAccess {
    private static final String HEADER = "gokafka-console";
    private static final String NEEDS_TOKEN =
            " requires the console link that this broker printed at startup, which ends in ?token= and the contents of "
                    + ConsoleToken.FILE
                    + " in its data directory. To allow it for every visitor, start the broker with --set ";

    private final HttpLogin login;
    private final BrowserSessions visits;
    private final ConsoleMode mode;
    private final RecordsShown records;
    private final boolean isOnLoopback;
    private final ConsoleToken token;
    private final KnownHosts hosts;

    ConsoleAccess(Settings settings, Backend backend) {
        login = new HttpLogin(backend.security());
        visits = backend.sessions();
        mode = settings.get(MonitoringKeys.CONSOLE);
        records = settings.get(MonitoringKeys.CONSOLE_RECORDS);
        BrokerConfig config = BrokerConfig.from(settings);
        isOnLoopback = config.listeners().http().isLoopback();
        token = new ConsoleToken(config.dataDirectory());
        hosts = KnownHosts.of(settings);
    }

    boolean isOff() {
        return mode == ConsoleMode.OFF;
    }

    BrowserSessions visits() {
        return visits;
    }

    /** Authenticates a client of {@code /metrics}. */
    RequestContext scraper(HttpRequest request) throws InterruptedException {
        RequestContext client = login.observer(request);
        if (isAnonymous(client) && !hosts.admits(request)) {
            hosts.check(request);
        }
        return client;
    }

    /** Authenticates a client of the API. Throws {@link RequestException} if it is rejected. */
    RequestContext client(HttpRequest request) throws InterruptedException {
        if (request.header("sec-fetch-site").matches("cross-site|same-site")) {
            throw forbidden("cross-site requests to this API are not allowed");
        }
        if (!request.isGet() && request.header(HEADER).isEmpty()) {
            throw forbidden(
                    "this request requires the header 'Gokafka-Console: 1', which protects against cross-site requests");
        }
        Optional<Session> visit = visits.find(request);
        RequestContext client = visit.isPresent() ? HttpLogin.clientOf(request, visit.get()) : login.client(request);
        if (isAnonymous(client)) {
            hosts.check(request);
        }
        return client;
    }

    /** The reason why a client may not make changes, if any. */
    Optional<String> noChanges(RequestContext client, HttpRequest request) {
        boolean mayChange = switch (mode) {
            case WRITE -> true;
            case AUTO -> !isAnonymous(client);
            case LOOPBACK -> !isAnonymous(client) || hasToken(request);
            case READ, OFF -> false;
        };
        if (mayChange) {
            return Optional.empty();
        }
        return Optional.of(
                mode == ConsoleMode.LOOPBACK && isOnLoopback
                        ? "making changes" + NEEDS_TOKEN + "console=write"
                        : "this console is read-only; to allow changes, start the broker with --set console=write");
    }

    private boolean hasToken(HttpRequest request) {
        return isOnLoopback && token.matches(request.header(HEADER));
    }

    /** The reason why a client may not see records, if any. */
    Optional<String> noRecords(RequestContext client, HttpRequest request) {
        return switch (records) {
            case EVERYWHERE -> Optional.empty();
            case NOWHERE -> Optional.of("viewing records is disabled on this broker (console-records=nowhere)");
            case LOOPBACK ->
                !isAnonymous(client) || hasToken(request)
                        ? Optional.empty()
                        : Optional.of(
                                isOnLoopback
                                        ? "viewing records" + NEEDS_TOKEN + "console-records=everywhere"
                                        : "this console is reachable from other machines, so viewing records requires logging in, or starting the broker with --set console-records=everywhere");
        };
    }

    static RequestException forbidden(String why) {
        return new RequestException(ErrorCode.CLUSTER_DENIED, why);
    }
}
