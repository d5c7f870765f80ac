package io.gokafka.broker.console;

import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.config.MonitoringKeys;
import io.gokafka.broker.config.MonitoringKeys.ConsoleMode;
import io.gokafka.broker.config.MonitoringKeys.RecordsShown;
import io.gokafka.broker.group.text.Printable;
import io.gokafka.broker.http.HttpLogin;
import io.gokafka.broker.http.HttpRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Who may use the console for what, before any rule is asked. Every web page can make a browser send requests to a loopback address, and
 * can point its own name there. So names are checked, and a change needs a header that other sites cannot send.
 */
final class Admission {
    private static final String HEADER = "gokafka-console";

    private final HttpLogin login;
    private final Visits visits;
    private final ConsoleMode mode;
    private final RecordsShown records;
    private final boolean isOnLoopback;
    private final Set<String> hosts = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    Admission(Settings settings, Backend backend) {
        login = new HttpLogin(backend.security());
        visits = new Visits(backend.clock());
        mode = settings.get(MonitoringKeys.CONSOLE);
        records = settings.get(MonitoringKeys.CONSOLE_RECORDS);
        BrokerConfig.Listeners listeners = BrokerConfig.from(settings).listeners();
        isOnLoopback = listeners.http().isLoopback();
        hosts.addAll(List.of(
                "localhost",
                listeners.http().host(),
                listeners.httpAdvertised(listeners.http()).host()));
        hosts.addAll(settings.get(MonitoringKeys.CONSOLE_HOSTS));
    }

    boolean isOff() {
        return mode == ConsoleMode.OFF;
    }

    Visits visits() {
        return visits;
    }

    /** Prometheus comes under any name that leads to the machine. */
    void checkScraper(HttpRequest request) throws InterruptedException {
        if (isAnonymous(login.observer(request)) && isOnLoopback) {
            checkHost(request);
        }
    }

    /** The client of a request to the API; throws {@link RequestException} when it is not let in. */
    RequestContext client(HttpRequest request) throws InterruptedException {
        if (request.header("sec-fetch-site").matches("cross-site|same-site")) {
            throw forbidden("other sites may not use this API");
        }
        if (!request.isGet() && request.header(HEADER).isEmpty()) {
            throw forbidden("this request needs the header 'Gokafka-Console: 1', which other sites cannot send");
        }
        Optional<Session> visit = visits.find(request);
        RequestContext client = visit.isPresent()
                ? new RequestContext(HttpLogin.CLIENT_ID, request.peer().remote()).with(visit.get())
                : login.client(request);
        if (isAnonymous(client)) {
            checkHost(request);
        }
        return client;
    }

    private void checkHost(HttpRequest request) {
        String host = request.header("host").replaceFirst(":\\d+$", "");
        if (!hosts.contains(host) && !host.matches("[0-9.]*|\\[[0-9a-fA-F:.]+]")) {
            throw forbidden("this broker is not known as '" + Printable.text(host)
                    + "': use its address, or add the name to console-hosts");
        }
    }

    /** Why a client may change nothing here, if that is so. */
    Optional<String> noChanges(RequestContext client) {
        return mode == ConsoleMode.WRITE || (mode == ConsoleMode.AUTO && !isAnonymous(client))
                ? Optional.empty()
                : Optional.of(
                        "this console only shows; to change something here, start the broker with --set console=write");
    }

    /** Why a client is shown no records, if that is so. A proxy on this machine would publish a loopback port. */
    Optional<String> noRecords(RequestContext client, HttpRequest request) {
        boolean isLocal = isOnLoopback
                && Stream.of("forwarded", "x-forwarded-for", "x-real-ip", "via")
                        .allMatch(name -> request.header(name).isEmpty());
        return switch (records) {
            case EVERYWHERE -> Optional.empty();
            case NOWHERE -> Optional.of("this console shows no records, as the broker has console-records=nowhere");
            case LOOPBACK ->
                isLocal || !isAnonymous(client)
                        ? Optional.empty()
                        : Optional.of(
                                "other machines can reach this console, so it shows records only after a login, or with --set console-records=everywhere");
        };
    }

    static boolean isAnonymous(RequestContext client) {
        return client.session().equals(Session.ANONYMOUS);
    }

    static RequestException forbidden(String why) {
        return new RequestException(ErrorCode.CLUSTER_DENIED, why);
    }
}
