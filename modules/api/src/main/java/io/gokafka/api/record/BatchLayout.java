package io.gokafka.api.record;

import io.gokafka.api.stability.Internal;

/**
 * The positions of the fields in a batch header, in bytes from its start. All numbers are big-endian.
 *
 * @see <a href="https://kafka.apache.org/documentation/#recordbatch">Record batch format, magic 2</a>
 */
@Internal
public final class BatchLayout {
    public static final int BASE_OFFSET = 0;
    public static final int LENGTH = 8;
    public static final int LEADER_EPOCH = 12;
    public static final int MAGIC = 16;
    public static final int CRC = 17;
    public static final int ATTRIBUTES = 21;
    public static final int LAST_OFFSET_DELTA = 23;
    public static final int BASE_TIMESTAMP = 27;
    public static final int MAX_TIMESTAMP = 35;
    public static final int PRODUCER_ID = 43;
    public static final int PRODUCER_EPOCH = 51;
    public static final int BASE_SEQUENCE = 53;
    public static final int RECORD_COUNT = 57;
    public static final int RECORDS = 61;

    /** The number of leading bytes that the length field does not count. */
    public static final int LENGTH_OVERHEAD = 12;

    public static final byte MAGIC_V2 = 2;

    public static final int COMPRESSION_MASK = 0x07;
    public static final int LOG_APPEND_TIME_FLAG = 0x08;
    public static final int TRANSACTIONAL_FLAG = 0x10;
    public static final int CONTROL_FLAG = 0x20;

    private BatchLayout() {}
}
