package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigKey;
import java.util.List;

/** The console, metrics and the broker's log. */
public final class MonitoringKeys {
    /** Who may change something in the console. */
    public enum ConsoleMode {
        /** Authenticated users, within their permissions. */
        AUTO,
        /** Nobody. */
        READ,
        /** Anonymous visitors too. */
        WRITE,
        /** There is no console. */
        OFF,
        /** Like {@link #AUTO}, and also visitors with the token from the console's link, when {@code http-addr} is on loopback. */
        LOOPBACK
    }

    /** Which anonymous visitors the console shows records to. */
    public enum RecordsShown {
        /** Visitors with the token from the console's link, if {@code http-addr} is on loopback. */
        LOOPBACK,
        /** Every client that can reach the port. */
        EVERYWHERE,
        /** No one, not even after a login. */
        NOWHERE
    }

    /** How much is logged, from least to most. */
    public enum LogLevel {
        ERROR,
        WARN,
        INFO,
        DEBUG,
        TRACE
    }

    public static final ConfigKey<ConsoleMode> CONSOLE = ConfigKey.choice(
            "console",
            ConsoleMode.AUTO,
            "Who can make changes through the web console and its API on http-addr. auto: authenticated users only. write: also unauthenticated clients, if the broker accepts them. loopback: like write, but only on a loopback address and with the link that the broker prints (the default for 'gokafka cluster'). read: nobody.");

    public static final ConfigKey<RecordsShown> CONSOLE_RECORDS = ConfigKey.choice(
            "console-records",
            RecordsShown.LOOPBACK,
            "Where the console shows records to unauthenticated users. loopback: only on a loopback address and with the link that the broker prints. nowhere: never, even to authenticated users.");

    public static final ConfigKey<List<String>> CONSOLE_HOSTS = ConfigKey.list(
            "console-hosts",
            "",
            "Host names at which browsers can reach the console and the schema registry without authentication, in addition to IP addresses, localhost and http-advertised-addr.");

    public static final ConfigKey<Boolean> METRICS = ConfigKey.flag(
            "metrics",
            true,
            "Whether to collect request, traffic and fsync metrics, track lag in the background, and serve /metrics.");

    public static final ConfigKey<LineFormat> LOG_FORMAT = ConfigKey.choice(
            "log-format", LineFormat.TEXT, "Format of the broker log, which is written to standard error.");

    public static final ConfigKey<LogLevel> LOG_LEVEL = ConfigKey.choice(
            "log-level",
            LogLevel.INFO,
            "Log level at startup. Use 'gokafka brokers log-level' to change it on a running broker.");

    private MonitoringKeys() {}

    /** All keys of this class, in the order of the reference. */
    public static List<ConfigKey<?>> all() {
        return List.of(CONSOLE, CONSOLE_RECORDS, CONSOLE_HOSTS, METRICS, LOG_FORMAT, LOG_LEVEL);
    }
}
