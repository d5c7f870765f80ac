package io.gokafka.broker.request;

import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.stability.Unstable;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Lets features see which offsets clients read from. Thread-safe. */
@Unstable
public final class FetchObservers {
    /** Sees every authorized fetch on this broker, so it must be cheap. */
    public interface Observer {
        /** Runs on the fetch's virtual thread before anything is read. Blocking delays the fetch, and an exception fails it. */
        void beforeFetch(Fetch fetch, RequestContext client) throws InterruptedException;
    }

    private final List<Observer> observers = new CopyOnWriteArrayList<>();

    /** Adds an observer for the life of the broker. */
    public void add(Observer observer) {
        observers.add(observer);
    }

    void beforeFetch(Fetch fetch, RequestContext client) throws InterruptedException {
        for (Observer observer : observers) {
            observer.beforeFetch(fetch, client);
        }
    }
}
