package io.gokafka.common.tls;

import io.gokafka.api.security.Tls;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** Creates a broker's TLS engines, with a {@link GuardedEngine} around those of accepted connections. */
public record GuardedTls(SSLContext clients, SSLContext brokers) implements Tls {
    @Override
    public SSLEngine acceptClient() {
        SSLEngine engine = new GuardedEngine(clients.createSSLEngine());
        engine.setUseClientMode(false);
        return engine;
    }

    @Override
    public SSLEngine acceptBroker() {
        SSLEngine engine = new GuardedEngine(brokers.createSSLEngine());
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(true);
        return engine;
    }

    @Override
    public SSLEngine connectToBroker() {
        SSLEngine engine = brokers.createSSLEngine();
        engine.setUseClientMode(true);
        return engine;
    }
}
