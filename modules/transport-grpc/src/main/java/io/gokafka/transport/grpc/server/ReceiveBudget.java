package io.gokafka.transport.grpc.server;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits the bytes that a port has read but not yet handed to a request. gRPC limits only the size of one message and the calls per
 * connection.
 *
 * <p>There is a limit per user and a higher one for all users together, and reading pauses above either. Only the connection that has
 * waited longest to complete a message may exceed the limit, by one message, so that well-behaved senders finish in turn. Nobody waits for
 * a slow or stalled connection. Once a connection has been paused for {@link #TIMEOUT}, calls are reset on the connections that hold the
 * most. A connection that holds little is never paused.
 *
 * <p><b>Threading.</b> Thread-safe and non-blocking. No lock is taken below the per-user limit.
 */
final class ReceiveBudget {
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Heartbeats, commits and fetches must not wait for large appends. */
    static final int ALWAYS_READ_BYTES = 64 << 10;

    /** A connection is slow if, while unpaused between two sweeps, it sends less than this and completes no message. */
    private static final int SLOW_BYTES = 1 << 20;

    private static final long NO_TURN = -1;

    /** The operations that the budget needs from a connection. None may block. */
    interface Connection {
        String user();

        /** Called only from within {@link Account#received}. */
        void pause();

        void resume();

        /** Resets calls that together hold at least this many bytes, and logs the reason. */
        void resetCalls(long bytes, String why);
    }

    private final long userBytes;
    private final long portBytes;
    private final long messageBytes;
    private final LongSupplier nanos;
    private final AtomicLong total = new AtomicLong();
    private final AtomicLong turns = new AtomicLong();
    private final Set<Account> accounts = ConcurrentHashMap.newKeySet();

    /** When each paused connection was paused. Guarded by this. */
    private final Map<Account, Long> paused = new LinkedHashMap<>();

    private volatile boolean mayHavePaused;

    /**
     * Creates an empty budget, whose overall limit no single user can reach.
     *
     * @param bytes twice the per-user limit
     * @param messageBytes the maximum message size
     */
    ReceiveBudget(long bytes, long messageBytes, LongSupplier nanos) {
        userBytes = bytes / 2;
        portBytes = bytes + messageBytes;
        this.messageBytes = messageBytes;
        this.nanos = nanos;
    }

    long messageBytes() {
        return messageBytes;
    }

    Account open(Connection connection) {
        Account account = new Account(connection);
        accounts.add(account);
        return account;
    }

    /** Whether the port holds more than an eighth of one user's limit. */
    boolean isFilling() {
        return total.get() > userBytes / 8;
    }

    /** Frees memory if a connection has been paused for too long. Called about once per second. */
    synchronized void sweep() {
        accounts.removeIf(account -> account.isClosed && account.held.get() == 0);
        accounts.forEach(Account::checkSpeed);
        resumeWhatFits();
        long now = nanos.getAsLong();
        if (paused.values().stream().anyMatch(since -> now - since >= TIMEOUT.toNanos())) {
            Usage usage = new Usage();
            long freed = 0;
            for (Group user : usage.byUser.values()) {
                freed += user.shrinkBy(user.bytes - userBytes);
            }
            if (freed == 0) {
                var _ = usage.all.shrinkBy(usage.all.bytes - portBytes);
            }
        }
    }

    private synchronized void pauseUnlessItFits(Account account) {
        mayHavePaused = true; // before summing the bytes, so that no release is missed
        if (!paused.containsKey(account) && !new Usage().mayRead(account)) {
            paused.put(account, nanos.getAsLong());
            account.turnAtSweep = NO_TURN;
            account.connection.pause();
        }
        mayHavePaused = !paused.isEmpty();
    }

    private synchronized void resumeWhatFits() {
        if (paused.isEmpty()) {
            return;
        }
        Usage usage = new Usage();
        for (Account account : List.copyOf(paused.keySet())) {
            if (account.isClosed || usage.mayRead(account)) {
                paused.remove(account);
                account.connection.resume();
            }
        }
        mayHavePaused = !paused.isEmpty();
    }

    /** The bytes of one connection. */
    final class Account {
        private final Connection connection;
        private final AtomicLong held = new AtomicLong();

        /** Lower for the connection that has waited longer to complete a message. */
        private volatile long turn;

        /** The last turn in which the connection was slow. */
        private volatile long slowTurn = NO_TURN;

        /** The turn at the last sweep, if the connection has not been paused since. This and the next field are guarded by the budget. */
        private long turnAtSweep = NO_TURN;

        private long heldAtSweep;
        private volatile boolean isClosed;

        private Account(Connection connection) {
            this.connection = connection;
        }

        /** Counts bytes that were read, and pauses the connection if they exceed a limit. */
        void received(long bytes) {
            if (add(bytes) > userBytes && held.get() > ALWAYS_READ_BYTES) {
                pauseUnlessItFits(this);
            }
        }

        /** Counts a message's decompressed bytes. Returns false if there is no room, but counts them either way. */
        boolean decompressed(long bytes) {
            return add(bytes) <= userBytes || held.get() <= ALWAYS_READ_BYTES || new Usage().hasRoom(this);
        }

        private long add(long bytes) {
            if (held.getAndAdd(bytes) <= ALWAYS_READ_BYTES) {
                turn = turns.incrementAndGet();
            }
            return total.addAndGet(bytes);
        }

        /** A message is complete, so the turn passes to another connection. */
        void messageEnded() {
            turn = turns.incrementAndGet();
            if (mayHavePaused) {
                resumeWhatFits();
            }
        }

        void release(long bytes) {
            held.addAndGet(-bytes);
            total.addAndGet(-bytes);
            if (mayHavePaused) {
                resumeWhatFits();
            }
        }

        /** Checks only while others are waiting, because connections that all counted as slow would not take turns. */
        private void checkSpeed() {
            long present = turn;
            long bytes = held.get();
            if (!paused.isEmpty() && present == turnAtSweep && bytes - heldAtSweep < SLOW_BYTES) {
                slowTurn = present;
            }
            turnAtSweep = paused.containsKey(this) ? NO_TURN : present;
            heldAtSweep = bytes;
        }

        /** Records that the connection has closed. Its calls may hold bytes a little longer. */
        void close() {
            isClosed = true;
        }
    }

    private record Holding(Account account, long bytes, long turn) {}

    /** A snapshot of all connections' usage. No running totals are kept, because a connection's user changes when it logs in. */
    private final class Usage {
        final Group all = new Group(portBytes, "all users combined");
        final Map<String, Group> byUser = new HashMap<>();

        Usage() {
            for (Account account : accounts) {
                Holding holding = new Holding(account, account.held.get(), account.turn);
                if (holding.bytes() > 0) {
                    all.add(holding);
                    ofUser(account).add(holding);
                }
            }
        }

        private Group ofUser(Account account) {
            return byUser.computeIfAbsent(account.connection.user(), _ -> new Group(userBytes, "this user"));
        }

        boolean mayRead(Account account) {
            return account.held.get() <= ALWAYS_READ_BYTES
                    || (all.mayRead(account) && ofUser(account).mayRead(account));
        }

        boolean hasRoom(Account account) {
            return all.hasRoom() && ofUser(account).hasRoom();
        }
    }

    /** Connections that share a limit. */
    private final class Group {
        private final long limit;
        private final String name;
        private final List<Holding> holdings = new ArrayList<>();
        private long bytes;
        private long firstTurn = Long.MAX_VALUE;

        Group(long limit, String name) {
            this.limit = limit;
            this.name = name;
        }

        void add(Holding holding) {
            holdings.add(holding);
            bytes += holding.bytes();
            if (holding.bytes() > ALWAYS_READ_BYTES && holding.turn() != holding.account().slowTurn) {
                firstTurn = Math.min(firstTurn, holding.turn());
            }
        }

        boolean mayRead(Account account) {
            return bytes <= limit || (account.turn <= firstTurn && hasRoom());
        }

        boolean hasRoom() {
            return bytes <= limit + messageBytes;
        }

        /** Resets calls on the connections that hold the most, and returns the number of bytes requested. */
        long shrinkBy(long excess) {
            holdings.sort(Comparator.comparingLong(Holding::bytes).reversed());
            long asked = 0;
            for (int i = 0; asked < excess; i++) {
                long part = Math.min(excess - asked, holdings.get(i).bytes());
                holdings.get(i)
                        .account()
                        .connection
                        .resetCalls(
                                part,
                                "incomplete messages from " + name + " exceed " + limit
                                        + " bytes; see grpc-max-in-flight-bytes");
                asked += part;
            }
            return asked;
        }
    }
}
