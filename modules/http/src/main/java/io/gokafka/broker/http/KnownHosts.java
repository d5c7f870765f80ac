package io.gokafka.broker.http;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.config.MonitoringKeys;
import io.gokafka.broker.text.Printable;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The host names under which the broker serves unauthenticated requests. This prevents DNS rebinding, in which a web page points its own
 * name at the broker's address to read the responses, because the browser still sends that name in the {@code Host} header. Immutable.
 */
public final class KnownHosts {
    private static final Pattern PORT = Pattern.compile(":\\d{1,5}$");
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]*|\\[[0-9a-fA-F:.]+]");

    private final Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final boolean isOnLoopback;

    /** Accepts these names, {@code localhost} and any IP address. {@code isOnLoopback} is whether the port is bound to loopback. */
    KnownHosts(Collection<String> names, boolean isOnLoopback) {
        this.isOnLoopback = isOnLoopback;
        this.names.add("localhost");
        this.names.addAll(names);
    }

    /** The broker's own names, and those of {@code console-hosts}. */
    public static KnownHosts of(Settings settings) {
        return of(settings, BrokerConfig.from(settings).listeners().http());
    }

    /** The known hosts of a port with a different address. */
    public static KnownHosts of(Settings settings, HostPort address) {
        BrokerConfig.Listeners listeners = BrokerConfig.from(settings).listeners();
        KnownHosts hosts = new KnownHosts(
                List.of(
                        address.host(),
                        listeners.http().host(),
                        listeners.httpAdvertised(listeners.http()).host()),
                address.isLoopback());
        hosts.names.addAll(settings.get(MonitoringKeys.CONSOLE_HOSTS));
        return hosts;
    }

    /**
     * Whether an unauthenticated request may access the status, metrics and schema registry. Monitoring systems and serializers on other
     * machines use whatever name resolves to the port, so unless it is bound to loopback, only browsers need a known name.
     */
    public boolean admits(HttpRequest request) {
        return isKnown(request) || !(isOnLoopback || isFromBrowser(request));
    }

    /**
     * A page's script can suppress {@code Referer} and replace {@code User-Agent}, and a GET over plain HTTP has neither {@code Origin} nor
     * {@code Sec-Fetch-*}. It can change {@code Accept-Language} but not remove it. Node's {@code fetch} sends that header too, along with a
     * lone {@code Sec-Fetch-Mode}, which a script cannot set.
     */
    private static boolean isFromBrowser(HttpRequest request) {
        Set<String> headers = request.headers().keySet();
        return headers.contains("origin")
                || headers.contains("referer")
                || headers.contains("sec-fetch-site")
                || request.header("user-agent").startsWith("Mozilla/")
                || (headers.contains("accept-language") && !headers.contains("sec-fetch-mode"));
    }

    /** Whether the {@code Host} header is a known name, an IP address or absent. */
    private boolean isKnown(HttpRequest request) {
        String host = host(request);
        return names.contains(host) || ADDRESS.matcher(host).matches();
    }

    /** Throws {@link RequestException} for an unknown name. */
    public void check(HttpRequest request) {
        if (!isKnown(request)) {
            throw new RequestException(
                    ErrorCode.CLUSTER_DENIED,
                    "unrecognized host name '" + Printable.text(host(request))
                            + "': use the broker's address, or add the name to console-hosts");
        }
    }

    private static String host(HttpRequest request) {
        return PORT.matcher(request.header("host")).replaceFirst("");
    }
}
