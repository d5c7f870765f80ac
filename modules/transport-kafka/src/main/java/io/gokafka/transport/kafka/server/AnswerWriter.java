package io.gokafka.transport.kafka.server;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.common.thread.CpuThreads;
import io.gokafka.common.thread.DeferredWakeUps;
import io.gokafka.transport.kafka.api.ConnectionEndException;
import io.gokafka.transport.kafka.api.SliceRecords;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.GatheringByteChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Sends one connection's responses in request order as they complete. Responses that are ready at the same time are sent together.
 *
 * <p>{@link #run} is the body of the connection's second thread. It is woken when the next response is ready, not when its request arrives,
 * so a single request costs one wake-up. The lane bounds the queue. A long poll, which is alone in the lane, also waits and
 * reads on this thread.
 */
final class AnswerWriter implements Executor {
    private static final System.Logger LOG = System.getLogger(AnswerWriter.class.getName());

    /** A request that is charged this much memory has thousands of parts, and so does its response. */
    private static final int COSTLY_MEMORY = 1 << 20;

    /** The responses to send. An empty element marks the end. */
    private final Queue<Optional<PendingAnswer>> queue = new ConcurrentLinkedQueue<>();

    private final Queue<Runnable> longPolls = new ConcurrentLinkedQueue<>();
    private final Deque<PendingAnswer> held = new ArrayDeque<>();
    private final AnswerSender sender;
    private final Lane lane;
    private final Progress progress;
    private final String remote;
    private final Runnable wakeUp = this::wake;
    private volatile @Nullable Thread writer;
    private volatile boolean isCutOff;
    private volatile boolean isDropping;
    private volatile boolean hasServed;

    AnswerWriter(GatheringByteChannel channel, Lane lane, Progress progress, String remote) {
        this.sender = new AnswerSender(channel, progress);
        this.lane = lane;
        this.progress = progress;
        this.remote = remote;
    }

    /** Queues a request's response behind the earlier ones. */
    void add(PendingAnswer pending) {
        queue.add(Optional.of(pending));
        progress.asked();
        // The writer checks the next response after taking one, so it only needs waking for the head of the queue.
        var _ = pending.answer().whenComplete((answer, fault) -> {
            if (isNextReady() && !DeferredWakeUps.RESPONSES.defer(wakeUp)) {
                wake();
            }
        });
        if (isDropping) {
            wake();
        }
    }

    /** Runs a long poll, even if the connection is closing. It must end soon after its response is canceled, and must not throw. */
    @Override
    public void execute(Runnable longPoll) {
        longPolls.add(longPoll);
        wake();
    }

    /** Runs a long poll, or else waits for the next wake-up. */
    private void pollOrPark() {
        Runnable longPoll = longPolls.poll();
        if (longPoll != null) {
            longPoll.run();
        } else {
            LockSupport.park(this);
        }
    }

    /**
     * See {@link AnswerSender#sendZeroAhead}. The caller must be alone in the lane, which means that all earlier responses have been sent.
     */
    void sendZeroAhead() throws IOException {
        sender.sendZeroAhead();
    }

    /** Whether a response other than {@code ApiVersions} has been sent. */
    boolean hasServed() {
        return hasServed;
    }

    /** Signals that no more responses will be added. */
    void end() {
        queue.add(Optional.empty());
        wake();
    }

    private void wake() {
        Thread thread = writer;
        if (!Thread.currentThread().equals(thread)) {
            LockSupport.unpark(thread);
        }
    }

    /**
     * Runs until all responses are sent, or until one cannot be sent, which makes the connection unusable. Returns whether all were sent.
     */
    boolean run(BusyThreads threads) {
        try {
            threads.repeat(this::sendNext);
            return true;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Lost connection from {0}: {1}", remote, e.getMessage());
        } catch (ConnectionEndException
                | CorruptLogException
                | RequestException e) { // a corrupt replica logs its own error
            LOG.log(Level.DEBUG, "Closing connection from {0}: {1}", remote, e.getMessage());
        } catch (InterruptedException | CancellationException e) {
            LOG.log(Level.DEBUG, "Discarding pending responses to {0}: {1}", remote, e.getMessage());
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "Failed to send a response to " + remote + ", closing the connection", e);
        }
        return false;
    }

    /** A separate method, so that no local variable retains a response while waiting for the next. Returns whether there was one. */
    private boolean sendNext() throws IOException, InterruptedException {
        Optional<PendingAnswer> next = take();
        if (next.isPresent()) {
            send(next.get());
        }
        return next.isPresent();
    }

    /** Waits until the next response is ready, or for the end. */
    private Optional<PendingAnswer> take() throws IOException, InterruptedException {
        writer = Thread.currentThread();
        if (!isNextAnswered()) {
            flush();
        }
        while (!isNextReady() || (!isCutOff && !longPolls.isEmpty())) {
            progress.writer(Progress.Writer.IDLE);
            if (!queue.isEmpty()) {
                progress.asked();
            }
            pollOrPark();
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        if (isCutOff) {
            throw new IOException("the broker aborted the connection");
        }
        return queue.remove();
    }

    /** Whether there is work to do: sending the next response, or stopping. */
    private boolean isNextReady() {
        Optional<PendingAnswer> next = queue.peek();
        return isCutOff || (next != null && (next.isEmpty() || isNextAnswered()));
    }

    private boolean isNextAnswered() {
        Optional<PendingAnswer> next = queue.peek();
        return next != null && next.filter(pending -> pending.answer().isDone()).isPresent();
    }

    private void send(PendingAnswer pending) throws IOException, InterruptedException {
        held.add(pending);
        progress.writer(Progress.Writer.WRITING);
        ApiMessage answer = answerTo(pending);
        pending.memory().close(); // a slow reader must not hold memory that other requests need
        try {
            if (pending.isSent()) {
                pending.beforeSending().accept(answer);
                sender.send(encoded(pending, answer));
                if (!hasServed && answer.apiKey() != ApiKeys.API_VERSIONS.id) {
                    hasServed = true;
                }
            }
        } finally {
            SliceRecords.closeAll(answer);
        }
        if (pending.isLast().getAsBoolean()) {
            flush();
            throw new ConnectionEndException("the final response was sent");
        }
    }

    private static EncodedAnswer encoded(PendingAnswer pending, ApiMessage answer) throws IOException {
        boolean isOfRecords = answer.apiKey() == ApiKeys.PRODUCE.id || answer.apiKey() == ApiKeys.FETCH.id;
        if (isOfRecords || pending.memory().bytes() < COSTLY_MEMORY) {
            return EncodedAnswer.of(pending, answer);
        }
        try {
            return CpuThreads.REQUESTS.call(List.of(), () -> EncodedAnswer.of(pending, answer));
        } catch (RequestException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static ApiMessage answerTo(PendingAnswer pending) throws IOException, InterruptedException {
        try {
            return pending.answer().get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ConnectionEndException end) {
                throw new IOException(end.getMessage(), end);
            }
            throw new IllegalStateException("an API handler failed", e.getCause());
        }
    }

    /** Stops waiting for responses. */
    void cutOff() {
        isCutOff = true;
        Optional<PendingAnswer> next = queue.peek();
        if (next != null) {
            next.ifPresent(pending -> pending.answer().cancel(true));
        }
        wake();
    }

    private void flush() throws IOException {
        progress.writer(Progress.Writer.WRITING);
        sender.flush();
        while (!held.isEmpty()) {
            leave(held.remove());
        }
    }

    private void leave(PendingAnswer pending) {
        pending.memory().close();
        lane.leave();
    }

    /** Called after {@link #run}. Discards unsent responses until the reader has stopped too. */
    void dropRest(boolean sentAll) {
        while (!held.isEmpty()) {
            drop(held.remove());
        }
        writer = Thread.currentThread();
        isDropping = true;
        boolean ended = sentAll;
        while (!ended) {
            Optional<PendingAnswer> next = queue.poll();
            if (next == null) {
                LockSupport.park(this);
            } else {
                next.ifPresent(this::drop);
                ended = next.isEmpty();
            }
        }
        longPolls.forEach(Runnable::run); // all are canceled by now, and only release their resources
    }

    private void drop(PendingAnswer pending) {
        pending.drop();
        lane.leave();
    }
}
