package io.gokafka.storage.file;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The buffers through which the latest small appends of all logs went to their segments. The {@link Journal} copies those bytes from here, and need not read
 * and verify them again. The buffers are used in turn, so the bytes are soon gone; the journal then reads the segment.
 *
 * <p>Safe for use by several threads.
 */
final class RecentWrites {
    /** The largest piece that the journal takes. */
    static final int MAX_WRITE = 128 << 10;

    private static final int PAGES = 8;
    private static final int PAGE_BYTES = 512 << 10;

    /** Guarded by the {@link RecentWrites}. */
    private static final class Page {
        private final ByteBuffer bytes = ByteBuffer.allocateDirect(PAGE_BYTES);

        /** Rises when the page is filled anew. */
        private long round;

        /** A page with users is not filled anew. */
        private int users;
    }

    /** The bytes of one write. */
    final class Write {
        private final Page page;
        private final long round;
        private final ByteBuffer bytes;

        private Write(Page page, ByteBuffer bytes) {
            this.page = page;
            this.round = page.round;
            this.bytes = bytes;
        }

        /** For the writer, until {@link #end}. */
        ByteBuffer bytes() {
            return bytes.duplicate();
        }

        int size() {
            return bytes.capacity();
        }

        void end() {
            synchronized (RecentWrites.this) {
                page.users--;
            }
        }

        /** False when the bytes are gone. */
        boolean copyTo(ByteBuffer target, int position) {
            synchronized (RecentWrites.this) {
                if (page.round != round) {
                    return false;
                }
                page.users++;
            }
            try {
                target.put(position, bytes, 0, size());
                return true;
            } finally {
                end();
            }
        }
    }

    private final List<Page> pages = new ArrayList<>();
    private int current = -1;
    private int used = PAGE_BYTES;

    /** Room for a write, which has to be {@linkplain Write#end ended}. Empty when the write is too large, or a slow write still uses the next page. */
    synchronized Optional<Write> begin(long size) {
        if (size > MAX_WRITE || (used + size > PAGE_BYTES && !turnPage())) {
            return Optional.empty();
        }
        Page page = pages.get(current);
        Write write = new Write(page, page.bytes.slice(used, (int) size));
        page.users++;
        used += (int) size;
        return Optional.of(write);
    }

    private boolean turnPage() {
        int next = (current + 1) % PAGES;
        if (next == pages.size()) {
            pages.add(new Page());
        }
        if (pages.get(next).users > 0) {
            return false;
        }
        pages.get(next).round++;
        current = next;
        used = 0;
        return true;
    }
}
