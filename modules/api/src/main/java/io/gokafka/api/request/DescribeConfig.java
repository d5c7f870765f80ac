package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * Returns the settings of a topic, a consumer group or a broker.
 *
 * @param resource the resource to describe
 */
public record DescribeConfig(Resource resource) implements Request<DescribeConfig.Result> {
    /** A broker's settings come from that broker, while any broker can return those of a topic or group. */
    @Override
    public Destination destination() {
        return resource instanceof Resource.Broker(BrokerId id)
                ? new Destination.NamedBroker(id)
                : new Destination.AnyBroker();
    }

    /** The resource to describe. */
    public sealed interface Resource {
        /**
         * A topic.
         *
         * @param name its name
         */
        record Topic(String name) implements Resource {}

        /**
         * A broker.
         *
         * @param id its name
         */
        record Broker(BrokerId id) implements Resource {}

        /**
         * A consumer group, which need not exist.
         *
         * @param name its name
         */
        record Group(String name) implements Resource {}
    }

    /** Where a value comes from. */
    public enum Source {
        /** Set on the topic. */
        TOPIC,
        /** Set in the responding broker's configuration. */
        BROKER,
        /** Not set anywhere, so the built-in default applies. */
        DEFAULT,
        /** Set on the consumer group. */
        GROUP,
        /** Set for the whole cluster with {@link AlterBrokerConfig}. */
        CLUSTER,
        /** Set for one broker with {@link AlterBrokerConfig}. */
        BROKER_OVERRIDE
    }

    /** The type of a setting's value. */
    public enum Type {
        BOOLEAN,
        STRING,
        INT,
        LONG,
        DOUBLE,
        LIST
    }

    /**
     * The settings.
     *
     * @param entries every setting, sorted by name
     */
    public record Result(List<Entry> entries) implements Response {
        public Result {
            entries = List.copyOf(entries);
        }
    }

    /**
     * A setting.
     *
     * @param name its name
     * @param value its effective value; empty if it has none
     * @param source where the value comes from
     * @param type the value's type
     * @param readOnly whether changing it requires a restart
     * @param documentation one or two sentences
     * @param fallbacks the values that this one overrides, in order of precedence and ending with the default; empty if this is the default
     */
    public record Entry(
            String name,
            Optional<String> value,
            Source source,
            Type type,
            boolean readOnly,
            String documentation,
            List<Fallback> fallbacks) {
        /** The start of the documentation of a setting that has no effect, and is only stored and returned for tools that set it. */
        public static final String NO_EFFECT = "Taken for the sake of tools, and without effect: ";

        public Entry {
            fallbacks = List.copyOf(fallbacks);
        }

        /** A setting without fallbacks. */
        public Entry(
                String name, Optional<String> value, Source source, Type type, boolean readOnly, String documentation) {
            this(name, value, source, type, readOnly, documentation, List.of());
        }
    }

    /**
     * A value that applies if the setting's current one is removed.
     *
     * @param value the value
     * @param source where it comes from
     */
    public record Fallback(String value, Source source) {}
}
