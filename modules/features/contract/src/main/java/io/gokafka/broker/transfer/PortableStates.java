package io.gokafka.broker.transfer;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.ImportState;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The portable state of one broker's kernel and features. Answers {@link ExportState} and {@link ImportState}.
 *
 * <p>Threading: the thread that starts the broker adds; afterwards safe for use by several threads.
 */
public final class PortableStates {
    private static final String SETTINGS_STAY =
            "Broker settings are not copied. Each copied topic gets the source's defaults as topic-level settings.";

    private final Map<String, PortableState<?>> byKind = new LinkedHashMap<>();
    private final List<String> leftBehind = new ArrayList<>(List.of(SETTINGS_STAY));
    private final ImportGate gate;
    private final CurrentMetadata current;

    /** The state of one broker. The first call adds the kernel's state, and the handlers of the requests. A feature may keep this object. */
    public static PortableStates of(FeatureContext context) {
        return context.shared(PortableStates.class, () -> new PortableStates(context.kernel(), context.leftBehind()));
    }

    private PortableStates(Kernel kernel, List<String> ofFeatures) {
        leftBehind.addAll(ofFeatures);
        MetadataAccess metadata = kernel.metadata();
        gate = new ImportGate(metadata::image, () -> metadata.replica().role().term());
        current = new CurrentMetadata(kernel.caller());
        add(new AclState(kernel.caller()));
        add(new QuotaState(kernel.caller()));
        kernel.router()
                .addBlocking(ExportState.class, (request, reader) -> new ExportState.Result(export(request, reader)));
        kernel.router().addBlocking(ImportState.class, (request, sender) -> {
            named(request.kind()).store(request, sender);
            return new ImportState.Result();
        });
    }

    private byte[] export(ExportState request, RequestContext reader) throws InterruptedException {
        if (request.kind().equals(ExportState.METADATA)) {
            return current.export(reader);
        }
        PortableState<?> state = named(request.kind());
        if (state.readsMetadata()) {
            current.await();
        }
        return state.export(request.part(), reader);
    }

    /** Adds a feature's state. Throws {@link IllegalStateException} when the kind is there already. */
    public void add(PortableState<?> state) {
        if (byKind.putIfAbsent(state.kind(), state) != null) {
            throw new IllegalStateException("two features registered state of kind " + state.kind());
        }
    }

    /** The state with values of a class; empty when the broker runs without that feature. */
    @SuppressWarnings("unchecked") // a state names the class of its values
    public <S> Optional<PortableState<S>> find(Class<S> type) {
        return byKind.values().stream()
                .filter(state -> state.type().equals(type))
                .map(state -> (PortableState<S>) state)
                .findFirst();
    }

    /** All kinds of state. */
    public List<PortableState<?>> all() {
        return List.copyOf(byKind.values());
    }

    /** What never travels, in sentences for the user. */
    public List<String> leftBehind() {
        return List.copyOf(leftBehind);
    }

    /** Blocks until this broker's image has all metadata that was committed before the call. Throws {@link RequestException} otherwise. */
    public void awaitCurrentMetadata() throws InterruptedException {
        current.await();
    }

    /** Orders the imports of positions on this broker. */
    public ImportGate gate() {
        return gate;
    }

    /** The state of a kind. Throws {@code UNSUPPORTED} when no feature has that kind. */
    public PortableState<?> named(String kind) {
        PortableState<?> state = byKind.get(kind);
        if (state == null) {
            throw new RequestException(
                    ErrorCode.UNSUPPORTED,
                    "unknown state kind '" + Printable.text(kind) + "'; expected one of " + byKind.keySet());
        }
        return state;
    }
}
