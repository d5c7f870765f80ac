package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.RegisterSchema;
import io.gokafka.broker.feature.schema.decision.Resolution;

/** Who sent a schema, which determines how its text is normalized. */
enum Sender {
    /** A client or import whose text is only normalized if the subject's settings say so. Declared Protobuf map entries are kept. */
    PLAIN,
    /** A client that requests normalization itself. Confluent's Java serializer then does not count map entries. */
    NORMALIZING,
    /** An import of the exact text that another gokafka cluster stores. */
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
