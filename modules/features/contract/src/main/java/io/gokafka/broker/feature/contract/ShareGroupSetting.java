package io.gokafka.broker.feature.contract;

import io.gokafka.api.TopicNames;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.contract.ShareGroupConfig.OffsetReset;
import io.gokafka.broker.state.FeatureLevel;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings that a single share group can have. The names are Kafka's, except those of the retry backoff, the ordering and the queue's topics, which Kafka lacks. */
public enum ShareGroupSetting {
    DEAD_LETTER_COPY(
            "errors.deadletterqueue.copy.record.enable",
            DescribeConfig.Type.BOOLEAN,
            "false",
            "Whether a dead letter has the record's key and value. If not, it has only headers that locate the record."),
    DEAD_LETTER_TOPIC(
            "errors.deadletterqueue.topic.name",
            DescribeConfig.Type.STRING,
            "",
            "The topic for records that were rejected or have used up their deliveries. Empty: such records are skipped."),
    ASSIGNMENT_INTERVAL(
            "share.assignment.interval.ms", "", "Has no effect: partitions are assigned as soon as the group changes."),
    ASSIGNOR_OFFLOAD(
            "share.assignor.offload.enable",
            DescribeConfig.Type.BOOLEAN,
            "true",
            "Has no effect: the coordinator's thread assigns."),
    AUTO_OFFSET_RESET(
            "share.auto.offset.reset",
            DescribeConfig.Type.STRING,
            "latest",
            "Where the group starts in a partition that it has not read yet: latest, earliest, or by_duration:PT1H."),
    DELIVERY_COUNT_LIMIT(
            "share.delivery.count.limit",
            "group-share-delivery-count-limit",
            "How often a record is delivered at most."),
    HEARTBEAT_INTERVAL(
            "share.heartbeat.interval.ms",
            "group-share-heartbeat-interval",
            "How often the members of the share group send a heartbeat, in milliseconds."),
    ISOLATION_LEVEL(
            "share.isolation.level",
            DescribeConfig.Type.STRING,
            "read_uncommitted",
            "With read_committed the group gets no records of open or aborted transactions."),
    ORDERING_MODE(
            "share.ordering.mode",
            DescribeConfig.Type.STRING,
            "none",
            "With key, a record is delivered only after all earlier records of its key in its partition are finished or dead. Changes only in a group without members."),
    MAX_RECORD_LOCKS(
            "share.partition.max.record.locks",
            "group-share-partition-max-record-locks",
            "The most records of one partition that are in flight."),
    QUEUE_TOPICS(
            "share.queue.topics",
            DescribeConfig.Type.STRING,
            "",
            "Topics, separated by commas, whose records count for the group even before a member has fetched. Needs share.auto.offset.reset=earliest."),
    RECORD_LOCK_DURATION(
            "share.record.lock.duration.ms",
            "group-share-record-lock-duration",
            "How long a member holds a record, in milliseconds."),
    RENEW_ENABLE(
            "share.renew.acknowledge.enable",
            DescribeConfig.Type.BOOLEAN,
            "true",
            "Whether members may renew their locks."),
    MAX_RETRY_BACKOFF(
            "share.retry.backoff.max.ms", "", "The longest pause before a record is delivered again, in milliseconds."),
    RETRY_BACKOFF(
            "share.retry.backoff.ms",
            "",
            "The pause before a released record is delivered again, in milliseconds. The pause doubles with each delivery."),
    SESSION_TIMEOUT(
            "share.session.timeout.ms",
            "group-share-session-timeout",
            "A member of the share group without a heartbeat for so many milliseconds is removed.");

    private static final int MAX_TOPICS_LENGTH = 2000;
    private static final String BY_DURATION = "by_duration:";

    private final String key;
    private final DescribeConfig.Type type;
    private final String usualText;
    private final String brokerKey;
    private final String documentation;

    /** A number, whose default is in {@link ShareKeys}. */
    ShareGroupSetting(String key, String brokerKey, String documentation) {
        this(key, DescribeConfig.Type.INT, "", brokerKey, documentation);
    }

    ShareGroupSetting(String key, DescribeConfig.Type type, String usualText, String documentation) {
        this(key, type, usualText, "", documentation);
    }

    ShareGroupSetting(String key, DescribeConfig.Type type, String usualText, String brokerKey, String documentation) {
        this.key = key;
        this.type = type;
        this.usualText = usualText;
        this.brokerKey = brokerKey;
        this.documentation = documentation;
    }

    /** The setting of a name. */
    public static Optional<ShareGroupSetting> find(String key) {
        return Arrays.stream(values()).filter(each -> each.key.equals(key)).findFirst();
    }

    /** Whether a group's own settings order its jobs by key. The mode has no default in the broker's settings. */
    public static boolean isOrderedByKey(Map<String, String> own) {
        return own.getOrDefault(ORDERING_MODE.key, "").strip().equals("key");
    }

    /** The setting's name. */
    public String key() {
        return key;
    }

    /** The type of the setting's values. */
    public DescribeConfig.Type type() {
        return type;
    }

    /** The broker's setting that gives the default, if there is one. */
    public Optional<String> brokerKey() {
        return Optional.of(brokerKey).filter(name -> !name.isEmpty());
    }

    /** One or two sentences, for people. */
    public String documentation() {
        return documentation;
    }

    String usualText() {
        return usualText;
    }

    void check(String value, Optional<ShareKeys.Bounds> bounds) {
        String text = value.strip();
        bounds.ifPresent(range -> require(
                isWithin(text, range),
                value,
                range.min() + " to " + range.max() + (range.setBy().isEmpty() ? "" : " (" + range.setBy() + ")")));
        require(type != DescribeConfig.Type.BOOLEAN || text.matches("(?i)true|false"), value, "true or false");
        switch (this) {
            case AUTO_OFFSET_RESET ->
                require(
                        offsetReset(text).isPresent(),
                        value,
                        "latest, earliest, or by_duration: and an ISO 8601 duration such as PT1H");
            case ISOLATION_LEVEL ->
                require(text.matches("read_(un)?committed"), value, "read_committed or read_uncommitted");
            case ORDERING_MODE -> require(text.matches("none|key"), value, "none or key");
            case DEAD_LETTER_TOPIC ->
                require(
                        text.isEmpty()
                                || (!text.startsWith("__")
                                        && TopicNames.problem(text).isEmpty()),
                        value,
                        "a topic's name that does not begin with '__', or nothing");
            case QUEUE_TOPICS ->
                require(
                        value.length() <= MAX_TOPICS_LENGTH
                                && topics(text).stream()
                                        .allMatch(
                                                name -> TopicNames.problem(name).isEmpty()),
                        value,
                        "names of topics, separated by commas, with up to " + MAX_TOPICS_LENGTH + " characters");
            default -> {}
        }
    }

    /** Empty when the text is no value of {@link #AUTO_OFFSET_RESET}. */
    static Optional<OffsetReset> offsetReset(String text) {
        if (!text.startsWith(BY_DURATION)) {
            return switch (text) {
                case "earliest" -> Optional.of(new OffsetReset.Earliest());
                case "latest" -> Optional.of(new OffsetReset.Latest());
                default -> Optional.empty();
            };
        }
        try {
            Duration age = Duration.parse(text.substring(BY_DURATION.length()));
            return age.isNegative()
                    ? Optional.empty()
                    : Optional.of(new OffsetReset.ByDuration(Duration.ofMillis(age.toMillis())));
        } catch (DateTimeParseException | ArithmeticException _) {
            return Optional.empty();
        }
    }

    static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_CONFIG, message);
    }

    private static boolean isWithin(String text, ShareKeys.Bounds range) {
        try {
            int number = Integer.parseInt(text);
            return number >= range.min() && number <= range.max();
        } catch (NumberFormatException _) {
            return false;
        }
    }

    private void require(boolean holds, String value, String allowed) {
        if (!holds) {
            throw invalid("group setting '" + key + "' has the value '" + value + "': allowed is " + allowed);
        }
    }

    /** The feature level from which all brokers know the setting. */
    public FeatureLevel needs() {
        return switch (this) {
            case QUEUE_TOPICS -> FeatureLevel.BROKER_CONFIGS;
            case ORDERING_MODE -> FeatureLevel.JGROUPS_RAFT;
            default -> FeatureLevel.QUEUES;
        };
    }

    /** The names in a value of {@link #QUEUE_TOPICS}. */
    public static List<String> topics(String value) {
        return value.isBlank()
                ? List.of()
                : Stream.of(value.split(",")).map(String::strip).toList();
    }
}
