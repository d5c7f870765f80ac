/**
 * The values and service-provider interfaces of gokafka. A plugin author needs this module and nothing else; it has no
 * third-party dependency.
 *
 * <p><b>Contracts for plugins.</b> A plugin implements these interfaces.
 *
 * <ul>
 *   <li>{@code storage}: logs, votes and snapshots on disk;
 *   <li>{@code consensus}: groups of replicas that agree on one log;
 *   <li>{@code transport}: a network protocol, at both ends of a connection;
 *   <li>{@code source}: the clusters that links copy from;
 *   <li>{@code objects}: object stores, for backups and tiered storage;
 *   <li>{@code schema}: schema formats.
 * </ul>
 *
 * <p><b>The model of requests.</b> Clients, transports and the broker exchange these values.
 *
 * <ul>
 *   <li>{@code io.gokafka.api} itself: names and addresses;
 *   <li>{@code request}: what a transport asks of a broker, and the answers;
 *   <li>{@code record}: the record batch, with one contract for plugins, {@code RecordCodec};
 *   <li>{@code security}: users, rights and quotas, with machinery that guards a transport's port.
 * </ul>
 *
 * <p><b>Shared machinery.</b> Plugins and the broker call this code. The types with the mark
 * {@link io.gokafka.api.stability.Internal} are for gokafka's own modules.
 *
 * <ul>
 *   <li>{@code config}: typed settings;
 *   <li>{@code memory}: the budgets of the heap;
 *   <li>{@code tls}: keys, contexts and blocking connections;
 *   <li>{@code storage.support}: what storages have in common.
 * </ul>
 */
module io.gokafka.api {
    requires static transitive org.jspecify;

    exports io.gokafka.api;
    exports io.gokafka.api.config;
    exports io.gokafka.api.consensus;
    exports io.gokafka.api.memory;
    exports io.gokafka.api.objects;
    exports io.gokafka.api.record;
    exports io.gokafka.api.request;
    exports io.gokafka.api.schema;
    exports io.gokafka.api.security;
    exports io.gokafka.api.source;
    exports io.gokafka.api.stability;
    exports io.gokafka.api.storage;
    exports io.gokafka.api.storage.support;
    exports io.gokafka.api.tls;
    exports io.gokafka.api.transport;

    uses io.gokafka.api.record.RecordCodec;
    uses io.gokafka.api.schema.SchemaFormat;
}
