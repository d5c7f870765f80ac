package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * Returns the settings of a topic, a consumer group or a broker.
 *
 * @param resource whose settings
 */
public record DescribeConfig(Resource resource) implements Request<DescribeConfig.Result> {
    /** A broker returns its own settings. Any broker returns the settings of a topic or a group. */
    @Override
    public Destination destination() {
        return resource instanceof Resource.Broker(BrokerId id)
                ? new Destination.NamedBroker(id)
                : new Destination.AnyBroker();
    }

    /** Whose settings. */
    public sealed interface Resource {
        /**
         * A topic's.
         *
         * @param name its name
         */
        record Topic(String name) implements Resource {}

        /**
         * A broker's.
         *
         * @param id its name
         */
        record Broker(BrokerId id) implements Resource {}

        /**
         * A consumer group's, whether it exists or not.
         *
         * @param name its name
         */
        record Group(String name) implements Resource {}
    }

    /** Where a value comes from. */
    public enum Source {
        /** It was set for the topic. */
        TOPIC,
        /** It stands in the configuration of the broker that answers. */
        BROKER,
        /** Nobody has set it. */
        DEFAULT,
        /** It was set for the consumer group. */
        GROUP,
        /** {@link AlterBrokerConfig} has set it for the whole cluster. */
        CLUSTER,
        /** {@link AlterBrokerConfig} has set it for one broker. */
        BROKER_OVERRIDE
    }

    /** What a value is. */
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
     * @param entries all settings that there are, by name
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
     * @param value its value, as it is used; empty when it has none
     * @param source where that comes from
     * @param type what it is
     * @param readOnly whether a restart is needed to change it
     * @param documentation one or two sentences
     * @param fallbacks what would be used without this value: first what would be used next, last the default; empty when this is it
     */
    public record Entry(
            String name,
            Optional<String> value,
            Source source,
            Type type,
            boolean readOnly,
            String documentation,
            List<Fallback> fallbacks) {
        /** How the documentation of a setting begins that is only kept and returned, for tools that set it. */
        public static final String NO_EFFECT = "Taken for the sake of tools, and without effect: ";

        public Entry {
            fallbacks = List.copyOf(fallbacks);
        }

        /** A setting of which nobody needs to know what it falls back to. */
        public Entry(
                String name, Optional<String> value, Source source, Type type, boolean readOnly, String documentation) {
            this(name, value, source, type, readOnly, documentation, List.of());
        }
    }

    /**
     * A value that a setting would have.
     *
     * @param value the value
     * @param source where it comes from
     */
    public record Fallback(String value, Source source) {}
}
