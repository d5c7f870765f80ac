package io.gokafka.compression;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import io.gokafka.api.record.Compression;
import io.gokafka.api.record.StreamCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Zstandard frames, by zstd-jni. While one is decompressed the native library takes up to 128 MiB outside of the heap, if that is the
 * window that the sender chose and the data fills it; it accepts no larger one.
 */
public final class ZstdCodec extends StreamCodec {
    /** Higher levels would choose a larger window, and take up to 800 MiB outside of the heap. */
    private static final int MAX_LEVEL_WITH_OWN_WINDOW = 8;

    private static final int MAX_WINDOW_LOG = 21;

    /** For {@link java.util.ServiceLoader}. */
    public ZstdCodec() {
        super(Compression.ZSTD);
    }

    @Override
    protected InputStream decompressing(InputStream compressed) throws IOException {
        return new ZstdInputStreamNoFinalizer(compressed, RecyclingBufferPool.INSTANCE);
    }

    @Override
    protected OutputStream compressing(OutputStream compressed) throws IOException {
        return compressing(compressed, Zstd.defaultCompressionLevel());
    }

    @Override
    protected OutputStream compressing(OutputStream compressed, int level) throws IOException {
        ZstdOutputStreamNoFinalizer out =
                new ZstdOutputStreamNoFinalizer(compressed, RecyclingBufferPool.INSTANCE, level);
        return level <= MAX_LEVEL_WITH_OWN_WINDOW
                ? out
                : out.setWindowLog(MAX_WINDOW_LOG).setHashLog(MAX_WINDOW_LOG).setChainLog(MAX_WINDOW_LOG);
    }
}
