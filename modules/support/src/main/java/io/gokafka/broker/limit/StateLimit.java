package io.gokafka.broker.limit;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.text.Printable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * A broker's limit on one kind of client-created state. It tells operators how much is used, which client adds the most, and what to do.
 * The state's owner tracks the usage and decides what to reject.
 *
 * <p>Thread-safe, and never blocks.
 */
public final class StateLimit {
    private static final System.Logger LOG = System.getLogger(StateLimit.class.getName());

    /** The shipped alert has the same value. */
    private static final double WARNING_RATIO = 0.75;

    /** Below this ratio, no time is spent on counting clients. */
    private static final double COUNTING_RATIO = 0.25;

    private static final long LOG_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    /**
     * The wording for a kind of state.
     *
     * @param label its name in the metrics
     * @param entries what clients add, in the plural
     * @param remedy what helps besides a larger heap, in complete sentences
     */
    public record Kind(String label, String entries, String remedy) {}

    private final Kind kind;
    private final DoubleSupplier usedRatio;
    private final Supplier<Optional<String>> largestTeam;
    private final FrequentClients clients = new FrequentClients();
    private final AtomicLong refusals = new AtomicLong();
    private final AtomicLong nextLog = new AtomicLong(System.nanoTime());

    /** {@code usedRatio} returns the usage divided by the limit, and must be cheap. */
    public StateLimit(Kind kind, DoubleSupplier usedRatio) {
        this(kind, usedRatio, Optional::empty);
    }

    /** A limit whose warning also includes the sentence from {@link FairShare#describeLargest}. */
    public StateLimit(Kind kind, DoubleSupplier usedRatio, Supplier<Optional<String>> largestTeam) {
        this.largestTeam = largestTeam;
        this.kind = kind;
        this.usedRatio = usedRatio;
    }

    /** The wording for this state. */
    public Kind kind() {
        return kind;
    }

    /** The usage divided by the limit. Established clients and stored data can push it above 1. */
    public double usedRatio() {
        return usedRatio.getAsDouble();
    }

    /** The number of requests rejected since startup. */
    public long refusals() {
        return refusals.get();
    }

    /** Records that a client requested a new entry, whether or not it gets one. */
    public void askedBy(RequestContext client) {
        if (usedRatio() >= COUNTING_RATIO) {
            clients.add(client);
        }
    }

    /**
     * Counts a rejection, and logs at most one per minute, since most Kafka responses have no field for the message.
     *
     * @param what what is rejected, such as {@code the new group 'billing'}
     * @return the exception for the caller to throw
     */
    public RequestException refusal(ErrorCode code, String what) {
        return refusal(code, what, "the memory limit for " + kind.entries + " has been reached");
    }

    /** Counts a rejection whose message includes the limit and the current usage, in {@code unit}. */
    public RequestException refusal(ErrorCode code, String what, Shortage shortage, String unit) {
        return refusal(
                code, what, "the memory limit for " + kind.entries + " has been reached: " + shortage.describe(unit));
    }

    /** Counts a rejection with a custom reason, which has no final period. */
    public RequestException refusal(ErrorCode code, String what, String reason) {
        refusals.incrementAndGet();
        String message = "the broker rejected " + Printable.text(what) + ": " + reason + ".";
        long due = nextLog.get();
        long now = System.nanoTime();
        if (now - due >= 0 && nextLog.compareAndSet(due, now + LOG_INTERVAL_NANOS)) {
            LOG.log(System.Logger.Level.WARNING, "{0}", message + source() + remedy());
        }
        return new RequestException(code, message + remedy());
    }

    /** Near the limit, the client ID that adds the most entries, with {@code *} for each number. */
    public Optional<String> mainClientId() {
        return usedRatio() < WARNING_RATIO ? Optional.empty() : clients.first().map(FrequentClients.Client::id);
    }

    /** Near the limit, the warning for {@code gokafka status}. */
    public Optional<String> warning() {
        double ratio = usedRatio();
        if (ratio < WARNING_RATIO) {
            return Optional.empty();
        }
        String effect = ratio < 1 ? "At 100%, new " : "New ";
        return Optional.of("Memory for " + kind.entries + " is " + (long) (100 * ratio) + "% full. " + effect
                + kind.entries + " are rejected." + source() + remedy());
    }

    private String source() {
        return largestTeam.get().map(sentence -> " " + sentence).orElse("") + mainClient();
    }

    private String mainClient() {
        return clients.first()
                .map(client ->
                        " Client '" + client.id() + "' (user " + client.user() + ", last seen at " + client.host()
                                + ") made " + client.entries() + " of the last " + client.outOf() + " requests for new "
                                + kind.entries + ".")
                .orElse("");
    }

    private String remedy() {
        return " " + kind.remedy + " To raise the limit, increase GOKAFKA_HEAP on all brokers.";
    }
}
