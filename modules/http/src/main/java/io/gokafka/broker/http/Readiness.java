package io.gokafka.broker.http;

import java.util.List;

/** Whether a broker is ready to serve requests. */
public sealed interface Readiness {
    /**
     * The broker is ready.
     *
     * @param remarks one human-readable line for each thing that nevertheless does not work
     */
    record Ready(List<String> remarks) implements Readiness {
        public Ready {
            remarks = List.copyOf(remarks);
        }

        /** Ready, with no remarks. */
        public Ready() {
            this(List.of());
        }
    }

    /**
     * The broker is not ready.
     *
     * @param reason one human-readable line
     */
    record NotReady(String reason) implements Readiness {}
}
