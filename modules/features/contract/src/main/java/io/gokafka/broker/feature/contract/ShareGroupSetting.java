package io.gokafka.broker.feature.contract;

import io.gokafka.api.TopicNames;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.contract.ShareGroupConfig.OffsetReset;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of an individual share group. The names are Kafka's, except for retry backoff, ordering and the queue's topics, which Kafka
 * does not have.
 */
public enum ShareGroupSetting {
    DEAD_LETTER_COPY(
            "errors.deadletterqueue.copy.record.enable",
            DescribeConfig.Type.BOOLEAN,
            "false",
            "Whether a dead letter includes the original key and value. If false, it has only headers that point to the record."),
    DEAD_LETTER_TOPIC(
            "errors.deadletterqueue.topic.name",
            DescribeConfig.Type.STRING,
            "",
            "Topic for records that are rejected or reach the delivery limit. If empty, such records are skipped."),
    ASSIGNMENT_INTERVAL(
            "share.assignment.interval.ms", "", "Has no effect: partitions are assigned as soon as the group changes."),
    ASSIGNOR_OFFLOAD(
            "share.assignor.offload.enable",
            DescribeConfig.Type.BOOLEAN,
            "true",
            "Has no effect: assignment runs on the coordinator thread."),
    AUTO_OFFSET_RESET(
            "share.auto.offset.reset",
            DescribeConfig.Type.STRING,
            "latest",
            "Where the group starts in a partition it has not read before: latest, earliest or by_duration:PT1H."),
    DELIVERY_COUNT_LIMIT(
            "share.delivery.count.limit",
            "group-share-delivery-count-limit",
            "Maximum number of delivery attempts per record."),
    HEARTBEAT_INTERVAL(
            "share.heartbeat.interval.ms",
            "group-share-heartbeat-interval",
            "Heartbeat interval for members of the share group, in milliseconds."),
    ISOLATION_LEVEL(
            "share.isolation.level",
            DescribeConfig.Type.STRING,
            "read_uncommitted",
            "Isolation level. With read_committed, the group does not receive records from open or aborted transactions."),
    ORDERING_MODE(
            "share.ordering.mode",
            DescribeConfig.Type.STRING,
            "none",
            "If set to key, a record is delivered only after all earlier records with the same key in its partition are finished or dead. Can be changed only while the group is empty."),
    MAX_RECORD_LOCKS(
            "share.partition.max.record.locks",
            "group-share-partition-max-record-locks",
            "Maximum number of in-flight records per partition."),
    QUEUE_TOPICS(
            "share.queue.topics",
            DescribeConfig.Type.STRING,
            "",
            "Comma-separated topics whose records count toward the group even before any member has fetched. Requires share.auto.offset.reset=earliest. Time retention in these topics waits for the group's unfinished records."),
    RECORD_LOCK_DURATION(
            "share.record.lock.duration.ms",
            "group-share-record-lock-duration",
            "How long a member holds the lock on a record, in milliseconds."),
    RENEW_ENABLE(
            "share.renew.acknowledge.enable",
            DescribeConfig.Type.BOOLEAN,
            "true",
            "Whether members can renew their record locks."),
    MAX_RETRY_BACKOFF(
            "share.retry.backoff.max.ms", "", "Maximum backoff before a record is redelivered, in milliseconds."),
    RETRY_BACKOFF(
            "share.retry.backoff.ms",
            "",
            "Backoff before a released record is redelivered, in milliseconds. Doubles with each delivery."),
    SESSION_TIMEOUT(
            "share.session.timeout.ms",
            "group-share-session-timeout",
            "How long a member can go without a heartbeat before it is removed from the share group, in milliseconds.");

    private static final int MAX_TOPICS_LENGTH = 2000;
    private static final String BY_DURATION = "by_duration:";

    private final String key;
    private final DescribeConfig.Type type;
    private final String usualText;
    private final String brokerKey;
    private final String documentation;

    /** A numeric setting, whose default is in {@link ShareKeys}. */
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

    /** Looks up a setting by name. */
    public static Optional<ShareGroupSetting> find(String key) {
        return Arrays.stream(values()).filter(each -> each.key.equals(key)).findFirst();
    }

    /** Whether a group's own settings order its jobs by key. There is no broker default for this. */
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

    /** The broker setting that supplies the default, if any. */
    public Optional<String> brokerKey() {
        return Optional.of(brokerKey).filter(name -> !name.isEmpty());
    }

    /** A description of one or two sentences. */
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
                        "latest, earliest, or by_duration: followed by an ISO 8601 duration such as PT1H");
            case ISOLATION_LEVEL ->
                require(text.matches("read_(un)?committed"), value, "read_committed or read_uncommitted");
            case ORDERING_MODE -> require(text.matches("none|key"), value, "none or key");
            case DEAD_LETTER_TOPIC ->
                require(
                        text.isEmpty()
                                || (!text.startsWith("__")
                                        && TopicNames.problem(text).isEmpty()),
                        value,
                        "a topic name that does not start with '__', or an empty value");
            case QUEUE_TOPICS ->
                require(
                        value.length() <= MAX_TOPICS_LENGTH
                                && topics(text).stream()
                                        .allMatch(
                                                name -> TopicNames.problem(name).isEmpty()),
                        value,
                        "a comma-separated list of topic names of at most " + MAX_TOPICS_LENGTH + " characters");
            default -> {}
        }
    }

    /** Empty if the text is not a valid {@link #AUTO_OFFSET_RESET} value. */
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
            throw invalid("invalid value '" + value + "' for group setting '" + key + "': expected " + allowed);
        }
    }

    /** The names in a value of {@link #QUEUE_TOPICS}. */
    public static List<String> topics(String value) {
        return value.isBlank()
                ? List.of()
                : Stream.of(value.split(",")).map(String::strip).toList();
    }
}
