package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.contract.RegistryContent;
import io.gokafka.broker.feature.schema.decision.Queries;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.security.access.Caller;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.transfer.PortableState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Exports the registry in pages, limited to what the reader may see. Thread-safe; blocks. */
record RegistryExport(ClusterCaller cluster, RegistryLeader leader) {
    /** See {@link PortableState#export}. */
    byte[] export(String part, RequestContext reader) throws InterruptedException {
        Caller who = cluster.caller(reader, ExportState.class);
        byte[] whole = ofLeader(part, reader);
        if (part.equals(RegistryContent.REVISION) || who.authorizer().hasAll(reader)) {
            return whole;
        }
        RegistryCodec.Page page = RegistryCodec.readPage(whole);
        RegistryContent first = page.content();
        Predicate<ListSchemas.Entry> mayRead =
                entry -> who.has(Right.subject(Operation.READ, entry.version().subject()));
        // The next part's name includes a subject, so a page must end at a version that the reader may see.
        int unread = 0;
        List<ListSchemas.Entry> readable;
        while (true) {
            readable = page.content().versions().stream().filter(mayRead).toList();
            unread += page.content().versions().size() - readable.size();
            if (!readable.isEmpty() || page.next().isEmpty()) {
                break;
            }
            page = RegistryCodec.readPage(ofLeader(page.next().get(), reader));
        }
        Map<String, SchemaSettings> settings = new TreeMap<>(first.settings());
        settings.keySet()
                .removeIf(subject -> !who.has(
                        subject.equals(SchemaSettings.REGISTRY)
                                ? Right.cluster(Operation.DESCRIBE)
                                : Right.subject(Operation.DESCRIBE, subject)));
        RegistryContent seen =
                new RegistryContent(first.revision(), first.lastId(), readable, settings, unread, false, List.of());
        return RegistryCodec.write(new RegistryCodec.Page(
                seen, page.next().map(_ -> partAfter(seen.versions().getLast().position()))));
    }

    private byte[] ofLeader(String part, RequestContext reader) throws InterruptedException {
        Optional<ListSchemas.Position> after = positionOf(part);
        return leader.apply(
                        new ExportState(RegistryContent.KIND, part),
                        reader,
                        registry -> new ExportState.Result(
                                part.equals(RegistryContent.REVISION) ? revision(registry) : page(registry, after)))
                .data();
    }

    /** Leadership is confirmed first, so that the revision covers every acknowledged registration. */
    private static byte[] revision(Registry registry) throws InterruptedException {
        var _ = registry.read(_ -> true);
        return registry.revision().getBytes(StandardCharsets.UTF_8);
    }

    /** The revision is read first, so that the page has everything that it covers. */
    private static byte[] page(Registry registry, Optional<ListSchemas.Position> after) throws InterruptedException {
        String revision = registry.revision();
        return RegistryCodec.write(registry.read(state -> {
            ListSchemas.Result listed = Queries.schemas(state, new ListSchemas("", true, false, after));
            return new RegistryCodec.Page(
                    new RegistryContent(
                            revision,
                            state.ids().used().lastId(),
                            listed.entries(),
                            after.isEmpty() ? new TreeMap<>(state.allSettings()) : Map.of(),
                            0,
                            true,
                            List.of()),
                    listed.next().map(RegistryExport::partAfter));
        }));
    }

    private static String partAfter(ListSchemas.Position last) {
        return last.version() + " " + last.subject();
    }

    private static Optional<ListSchemas.Position> positionOf(String part) {
        if (part.equals(PortableState.WHOLE) || part.equals(RegistryContent.REVISION)) {
            return Optional.empty();
        }
        String[] words = part.split(" ", 2);
        if (words.length < 2 || !words[0].matches("\\d{1,10}") || Long.parseLong(words[0]) > Integer.MAX_VALUE) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "unknown schema export part '" + Printable.text(part) + "'; start with ''");
        }
        return Optional.of(new ListSchemas.Position(words[1], Integer.parseInt(words[0])));
    }

    /** Merges the pages. A schema that many subjects share is kept once. */
    static RegistryContent read(PortableState.Exported exported, long maxCharacters) throws InterruptedException {
        RegistryCodec.Page page = RegistryCodec.readPage(exported.part(PortableState.WHOLE));
        RegistryContent first = page.content();
        List<ListSchemas.Entry> versions = new ArrayList<>();
        Map<Integer, SchemaDefinition> byId = new HashMap<>();
        int unread = 0;
        long characters = 0;
        while (true) {
            for (ListSchemas.Entry entry : page.content().versions()) {
                boolean isNew = byId.putIfAbsent(entry.version().id(), entry.schema()) == null;
                characters += entry.version().subject().length()
                        + (isNew ? entry.schema().text().length() : 0);
                versions.add(new ListSchemas.Entry(
                        entry.version(), byId.getOrDefault(entry.version().id(), entry.schema())));
            }
            unread += page.content().unread();
            if (characters > maxCharacters) {
                throw new RequestException(
                        ErrorCode.INVALID_REQUEST,
                        "the schemas exceed " + maxCharacters + " characters in total; give the brokers more memory");
            }
            if (page.next().isEmpty()) {
                return new RegistryContent(
                        first.revision(),
                        page.content().lastId(),
                        versions,
                        first.settings(),
                        unread,
                        unread == 0,
                        List.of());
            }
            page = RegistryCodec.readPage(exported.part(page.next().get()));
        }
    }
}
