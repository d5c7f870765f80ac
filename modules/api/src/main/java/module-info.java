/**
 * The contracts and value types of gokafka. A plugin needs only this module, which has no dependencies.
 *
 * <p><b>Plugin contracts</b>
 *
 * <ul>
 *   <li>{@code storage}: logs, votes and snapshots on disk, with helpers for implementers in {@code storage.support};
 *   <li>{@code consensus}: groups of replicas that agree on one log;
 *   <li>{@code transport}: both ends of a network protocol, with the broker's logins, permissions and quotas in {@code access};
 *   <li>{@code source}: the clusters that links copy from;
 *   <li>{@code objects}: object stores for backups and tiered storage;
 *   <li>{@code schema}: schema formats.
 * </ul>
 *
 * <p><b>Value types</b> that clients, plugins and the broker exchange
 *
 * <ul>
 *   <li>{@code io.gokafka.api} itself: names and addresses;
 *   <li>{@code config}: typed settings;
 *   <li>{@code request}: requests and their responses;
 *   <li>{@code record}: record batches, and the contract for compression codecs;
 *   <li>{@code security}: users, permissions and quotas.
 * </ul>
 *
 * <p>Types marked {@link io.gokafka.api.stability.Internal} are for gokafka's own modules.
 */
module io.gokafka.api {
    requires static transitive org.jspecify;

    exports io.gokafka.api;
    exports io.gokafka.api.access;
    exports io.gokafka.api.config;
    exports io.gokafka.api.consensus;
    exports io.gokafka.api.objects;
    exports io.gokafka.api.record;
    exports io.gokafka.api.request;
    exports io.gokafka.api.schema;
    exports io.gokafka.api.security;
    exports io.gokafka.api.source;
    exports io.gokafka.api.stability;
    exports io.gokafka.api.storage;
    exports io.gokafka.api.storage.support;
    exports io.gokafka.api.transport;

    uses io.gokafka.api.record.RecordCodec;
    uses io.gokafka.api.schema.SchemaFormat;
}
