package io.gokafka.broker.transfer;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.common.request.ImportState;
import java.util.Map;

/**
 * One kind of feature state that can be transferred to another cluster. It is divided into parts, such as one per group.
 *
 * <p><b>Lifecycle.</b> A feature registers it while being installed.
 *
 * <p><b>Durability and failure.</b> An import is idempotent, and durable when it returns. The methods throw {@link RequestException}, in
 * which case an import may have stored some of the part.
 *
 * <p><b>Threading.</b> Thread-safe; the methods block.
 *
 * <p><b>What the caller may assume.</b> An export returns confirmed state and creates nothing. An import changes or deletes only what an
 * import stored, or moves a position forward.
 *
 * @param <S> a part as a value, which the caller may also build from what another product reports
 */
public interface PortableState<S> {
    /** The name of a state's only or first part. */
    String WHOLE = "";

    /** The broker itself as a reader, with all permissions. {@link RequestContext#LOCAL} has none when security is required. */
    RequestContext BROKER = RequestContext.LOCAL.with(new Session() {
        @Override
        public String user() {
            return "broker";
        }

        @Override
        public boolean isBroker() {
            return true;
        }
    });

    /** Supplies the parts that another cluster exported. */
    interface Exported {
        /** What {@link PortableState#export} returned for a part. */
        byte[] part(String name) throws InterruptedException;
    }

    /** The name in {@link ExportState}. It never changes. */
    String kind();

    /** The class of the values. */
    Class<S> type();

    /**
     * Exports as much of a part as the reader is permitted to see. Later releases must remain able to read these bytes. Works on any
     * broker.
     */
    byte[] export(String part, RequestContext reader) throws InterruptedException;

    /**
     * Whether {@link #export} reads this broker's metadata image. If so, the broker catches up before it responds to {@link ExportState}.
     */
    default boolean readsMetadata() {
        return true;
    }

    /**
     * Whether links copy this state. Backups always include it. A feature describes the state that links skip in its {@code FeatureState}.
     */
    default boolean isCopiedByLinks() {
        return true;
    }

    /** Where the parts currently are. */
    default StateLayout layout() {
        return new StateLayout.Whole();
    }

    /** For {@link StateLayout.Positions}: exports all parts in a partition that this broker leads, from confirmed state. */
    default Map<String, byte[]> exportPartition(int partition) throws InterruptedException {
        throw new RequestException(ErrorCode.INVALID_REQUEST, "no internal topic stores state of kind " + kind());
    }

    /** Decodes exported bytes. Throws a {@link RuntimeException} if they are malformed. */
    S read(String part, Exported exported) throws InterruptedException;

    /** Makes this cluster's part follow another cluster's, and reports what still differs. Call on the metadata leader. */
    ImportReport importFrom(String part, S state, ImportTerms terms) throws InterruptedException;

    /** Throws {@code STATE_LIMIT_REACHED} if imports with this total {@link ImportReport#heapBytes} do not fit in the heap. */
    default void checkRoom(long heapBytes) {}

    /** Stores what {@link #importFrom} sent to the broker that owns the part. State kept in the metadata does not need this step. */
    default void store(ImportState request, RequestContext sender) throws InterruptedException {
        throw new RequestException(ErrorCode.INVALID_REQUEST, "only the metadata leader can import " + kind());
    }
}
