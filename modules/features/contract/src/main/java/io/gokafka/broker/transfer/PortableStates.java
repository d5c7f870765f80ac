package io.gokafka.broker.transfer;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.request.ImportState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The portable state of a broker's kernel and features. Handles {@link ExportState} and {@link ImportState}.
 *
 * <p>Threading: states are added on the startup thread; afterward it is thread-safe.
 */
public final class PortableStates {
    private static final String SETTINGS_STAY =
            "Broker settings are not copied. Each copied topic gets the source's defaults as topic-level settings.";

    private final Map<String, PortableState<?>> byKind = new LinkedHashMap<>();
    private final List<String> leftBehind = new ArrayList<>(List.of(SETTINGS_STAY));
    private final ImportGate gate;
    private final CurrentMetadata current;

    /** The broker's single instance, which a feature may keep. The first call registers the kernel's state and the request handlers. */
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

    /** Adds a feature's state. Throws {@link IllegalStateException} if its kind is already registered. */
    public void add(PortableState<?> state) {
        if (byKind.putIfAbsent(state.kind(), state) != null) {
            throw new IllegalStateException("two features registered state of kind " + state.kind());
        }
    }

    /** Looks up a state by its value class; empty if the broker runs without that feature. */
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

    /** Describes for the user what is never transferred. */
    public List<String> leftBehind() {
        return List.copyOf(leftBehind);
    }

    /** Blocks until this broker's image includes all metadata committed before the call, or throws {@link RequestException}. */
    public void awaitCurrentMetadata() throws InterruptedException {
        current.await();
    }

    /** Orders the imports of positions on this broker. */
    public ImportGate gate() {
        return gate;
    }

    /** Looks up a state by kind. Throws {@code UNSUPPORTED} if no feature has it. */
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
