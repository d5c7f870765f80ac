package io.gokafka.broker.datadir;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.BrokerReport.DiskMark;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The files {@code progress.1} and {@code progress.2}, which record this disk's progress and the progress that this broker has seen on the
 * other members' disks. Both have the same text, after a line with its CRC-32C. They are overwritten in place one after the other, so a
 * write needs no free space and a crash leaves one of them intact.
 */
public record ProgressFile(Path directory, String clusterId) {
    /** The names of the two files. */
    public static final List<String> NAMES = List.of("progress.1", "progress.2");

    private static final int BLOCK = 4 << 10;

    /**
     * What the files hold.
     *
     * @param createdAt see {@link io.gokafka.api.request.BrokerReport#createdAt}
     * @param history the final marks of the latest runs on this directory, oldest first
     * @param seen the latest mark of each other member
     * @param addresses the members' request addresses, including this broker's
     * @param lastCopies the members that have seen a later state of this disk, while this broker served clients
     */
    public record Content(
            long createdAt,
            List<DiskMark> history,
            Map<BrokerId, DiskMark> seen,
            Map<BrokerId, HostPort> addresses,
            Set<BrokerId> lastCopies) {
        public Content {
            history = List.copyOf(history);
            seen = Map.copyOf(seen);
            addresses = Map.copyOf(addresses);
            lastCopies = Set.copyOf(lastCopies);
        }
    }

    /** Empty if both files are missing, corrupt or from another cluster. */
    public Optional<Content> read() {
        return NAMES.stream()
                .flatMap(name -> read(directory.resolve(name)).stream())
                .findFirst();
    }

    private Optional<Content> read(Path file) {
        try {
            if (Files.notExists(file)) {
                return Optional.empty();
            }
            String[] parts = new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .strip()
                    .split("\n", 2);
            return parts.length == 2 && parts[0].equals(checksum(parts[1]))
                    ? parse(parts[1].lines().toList())
                    : Optional.empty();
        } catch (IOException e) {
            throw DiskFault.orMistake("cannot read " + file + ": " + FileErrors.explain(e), e);
        }
    }

    private Optional<Content> parse(List<String> lines) {
        if (!lines.getFirst().equals(clusterId)) {
            return Optional.empty();
        }
        List<DiskMark> history = new ArrayList<>();
        Map<BrokerId, DiskMark> seen = new HashMap<>();
        Map<BrokerId, HostPort> addresses = new HashMap<>();
        Set<BrokerId> lastCopies = new HashSet<>();
        for (String line : lines.subList(2, lines.size())) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "own" -> history.add(mark(words, 1));
                case "seen" -> seen.put(new BrokerId(words[1]), mark(words, 2));
                case "member" -> addresses.put(new BrokerId(words[1]), HostPort.parse(words[2]));
                case "last-copy" -> lastCopies.add(new BrokerId(words[1]));
                default -> {} // a line from a later version
            }
        }
        return Optional.of(new Content(Long.parseLong(lines.get(1)), history, seen, addresses, lastCopies));
    }

    private static DiskMark mark(String[] words, int at) {
        return new DiskMark(
                UUID.fromString(words[at]),
                Long.parseLong(words[at + 1]),
                UUID.fromString(words[at + 2]),
                Long.parseLong(words[at + 3]));
    }

    /**
     * Writes both files. Durable on return.
     *
     * @param onSync runs after each file is synced
     */
    public void write(Content content, Runnable onSync) throws IOException {
        String body = format(content);
        byte[] text = (checksum(body) + "\n" + body).getBytes(StandardCharsets.UTF_8);
        for (String name : NAMES) {
            overwrite(directory.resolve(name), text);
            onSync.run();
        }
    }

    private void overwrite(Path file, byte[] text) throws IOException {
        try (FileChannel channel = OwnerOnly.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            int before = Math.toIntExact(channel.size());
            byte[] padded = Arrays.copyOf(text, Math.max(before, Math.ceilDiv(text.length, BLOCK) * BLOCK));
            Arrays.fill(padded, text.length, padded.length, (byte) ' ');
            for (ByteBuffer bytes = ByteBuffer.wrap(padded); bytes.hasRemaining(); ) {
                channel.write(bytes);
            }
            channel.force(false);
            if (before == 0) {
                IdentityFile.syncDirectory(directory);
            }
        }
    }

    private String format(Content content) {
        List<String> lines = new ArrayList<>(List.of(clusterId, Long.toString(content.createdAt())));
        content.history().forEach(mark -> lines.add("own " + format(mark)));
        content.seen().forEach((broker, mark) -> lines.add("seen " + broker + " " + format(mark)));
        content.addresses().forEach((broker, address) -> lines.add("member " + broker + " " + address));
        content.lastCopies().forEach(broker -> lines.add("last-copy " + broker));
        return String.join("\n", lines);
    }

    private static String format(DiskMark mark) {
        return mark.directory() + " " + mark.start() + " " + mark.process() + " " + mark.step();
    }

    private static String checksum(String body) {
        CRC32C crc = new CRC32C();
        crc.update(body.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }
}
