package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.RegisterSchema;
import io.gokafka.broker.feature.schema.decision.Resolution;

/** Who has sent a schema. The sender decides how the text is normalized. */
enum Sender {
    /** A client or an import whose text is normalized only by the subject's settings. Declared entries of Protobuf maps stay. */
    PLAIN,
    /** A client that asks for the normalization itself. Confluent's Java serializer then counts no entry of a map. */
    NORMALIZING,
    /** An import of the very text that another gokafka stores. */
    EXACT_COPY;

    static Sender of(boolean normalizes) {
        return normalizes ? NORMALIZING : PLAIN;
    }

    static Sender of(RegisterSchema request, Resolution resolution) {
        if (request.id() == 0) {
            return of(request.normalize());
        }
        boolean isExact = request.guid().isPresent()
                && request.schema().references().equals(resolution.references())
                && request.guid().get().equals(request.schema().derivedGuid(resolution.ids()));
        return isExact ? EXACT_COPY : PLAIN;
    }
}
