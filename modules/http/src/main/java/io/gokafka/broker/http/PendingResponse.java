package io.gokafka.broker.http;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What one response holds until it has been sent: memory, the watch on its client, and an action to undo it. Single-threaded. */
final class PendingResponse implements Delivery {
    private final ClientConnection client;
    private final UserShares memory;
    private Optional<UserShares.Share> share = Optional.empty();
    private long reserved;
    private @Nullable DisconnectWatch watch;
    private Runnable onNotSent = () -> {};

    PendingResponse(ClientConnection client, UserShares memory) {
        this.client = client;
        this.memory = memory;
    }

    @Override
    public void watch(Runnable onGone) {
        watch = new DisconnectWatch(client.endPoint(), onGone);
        watch.begin();
    }

    @Override
    public boolean isCallerGone() {
        return watch != null && watch.end();
    }

    @Override
    public boolean reserve(long bytes) {
        if (bytes <= Math.max(reserved, HttpLimits.SMALL_BYTES)) {
            return true;
        }
        release(); // a user who holds nothing may take any amount, so one large response always fits
        share = memory.takeAtOnce(client.user(), bytes);
        reserved = share.isPresent() ? bytes : 0;
        return share.isPresent();
    }

    @Override
    public void ifNotSent(Runnable action) {
        onNotSent = action;
    }

    void release() {
        share.ifPresent(UserShares.Share::close);
        share = Optional.empty();
        reserved = 0;
    }

    @Override
    public void undo() {
        Runnable once = onNotSent;
        onNotSent = () -> {};
        once.run();
    }
}
