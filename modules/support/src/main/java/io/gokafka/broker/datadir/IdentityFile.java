package io.gokafka.broker.datadir;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.common.file.FileErrors;
import io.gokafka.common.file.PortableFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Reads and writes {@code broker.properties}, which is replaced atomically so that it is always complete. */
public final class IdentityFile {
    /** Every release accepts this version, and rejects any other before it changes anything. */
    private static final String OPEN_VERSION = "1";

    /** The version of a directory that no earlier release may open. */
    private static final String CLOSED_VERSION = "2";

    private IdentityFile() {}

    public static Optional<Identity> read(Path file) throws IOException {
        if (Files.notExists(file)) { // an inaccessible file is not a missing one
            return Optional.empty();
        }
        try {
            return Optional.of(parse(file));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(file + " is damaged: " + e.getMessage());
        } catch (CharacterCodingException _) {
            throw new ConfigException(file + " is damaged: it is not valid UTF-8");
        }
    }

    /** Whether a file that {@link #read} accepts is closed to older versions. */
    static boolean isClosed(Path file) throws IOException {
        return CLOSED_VERSION.equals(load(file).getProperty("version"));
    }

    private static Properties load(Path file) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(Files.readString(file)));
        return properties;
    }

    private static Identity parse(Path file) throws IOException {
        Properties properties = load(file);
        String version = properties.getProperty("version");
        if (!OPEN_VERSION.equals(version) && !CLOSED_VERSION.equals(version)) {
            throw new ConfigException(
                    file + " was written by a different version of gokafka, so this version cannot use the directory");
        }
        return new Identity(
                text(file, properties, "cluster-id"),
                new BrokerId(text(file, properties, "id")),
                UUID.fromString(text(file, properties, "directory-id")),
                text(file, properties, "storage"),
                folder(file, properties.getProperty("storage-folder", Identity.FIRST_FOLDER)),
                items(text(file, properties, "metadata-voters")).stream()
                        .map(BrokerId::new)
                        .toList(),
                peers(text(file, properties, "peers")),
                flag(properties.getProperty("begun", "false")));
    }

    /** A corrupted "true" must not read as false. */
    private static boolean flag(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException("'" + text + "' must be true or false");
        }
        return text.equals("true");
    }

    private static String text(Path file, Properties properties, String key) {
        String value = properties.getProperty(key);
        if (value == null) {
            throw new ConfigException(file + " is damaged: missing '" + key + "'");
        }
        return value;
    }

    /** A name, not a path that could lead elsewhere. */
    private static String folder(Path file, String name) {
        if (!name.matches("[a-z0-9][a-z0-9.-]*")) {
            throw new ConfigException(file + " is damaged: '" + name + "' is not a valid storage directory name");
        }
        return name;
    }

    private static Map<BrokerId, HostPort> peers(String text) {
        return items(text).stream()
                .map(item -> item.split("@", 2))
                .collect(Collectors.toMap(
                        p -> new BrokerId(p[0]), p -> HostPort.parse(p.length == 2 ? p[1] : ""), (_, _) -> {
                            throw new IllegalArgumentException("'peers' lists a broker twice");
                        }));
    }

    private static List<String> items(String text) {
        return Arrays.stream(text.split(",")).filter(s -> !s.isBlank()).toList();
    }

    /** Writes a file that all releases accept. Durable on return. */
    public static void write(Path file, Identity identity) {
        write(file, identity, false);
    }

    static void write(Path file, Identity identity, boolean isClosed) {
        String peers = new TreeMap<>(identity.peers())
                .entrySet().stream().map(e -> e.getKey() + "@" + e.getValue()).collect(Collectors.joining(","));
        String voters = identity.metadataVoters().stream().map(BrokerId::value).collect(Collectors.joining(","));
        String text = String.join(
                "\n",
                "# Written by gokafka: says to whom this directory belongs. Do not edit.",
                "version=" + (isClosed ? CLOSED_VERSION : OPEN_VERSION),
                "cluster-id=" + identity.clusterId(),
                "id=" + identity.broker(),
                "directory-id=" + identity.directory(),
                "storage=" + identity.storage(),
                "storage-folder=" + identity.storageFolder(),
                "metadata-voters=" + voters,
                "peers=" + peers,
                "begun=" + identity.begun(),
                "");
        replace(file, text);
    }

    /** Replaces a small file atomically. Durable on return. */
    public static void replace(Path file, String text) {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            writeSynced(temporary, text);
            PortableFiles.rename(temporary, file);
            syncDirectory(Objects.requireNonNull(file.toAbsolutePath().getParent()));
        } catch (IOException e) {
            throw DiskFault.orMistake("cannot write " + file + ": " + FileErrors.explain(e), e);
        }
    }

    private static void writeSynced(Path file, String text) throws IOException {
        Files.deleteIfExists(file); // left by an interrupted write
        try (FileChannel channel = OwnerOnly.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    /** On POSIX, a rename is durable once its directory is synced. Systems that cannot open a directory do not need this. */
    public static void syncDirectory(Path directory) throws IOException {
        PortableFiles.syncDirectory(directory);
    }
}
