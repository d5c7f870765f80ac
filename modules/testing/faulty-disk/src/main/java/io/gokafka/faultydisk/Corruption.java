package io.gokafka.faultydisk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Corrupts bytes that are on disk, as bit rot or a failing sector does. Apply it after a {@link PowerLoss}, while no process uses the
 * directory. An instance remembers what the files held when it was created, so that it can aim at the latest writes, which recovery finds
 * hardest to tell from torn ones. It holds those files in memory, so it is for small directories. Not thread-safe.
 */
public final class Corruption {
    private record Target(Path file, int position) {}

    private final Path directory;
    private final Map<Path, byte[]> before;

    private Corruption(Path directory) throws IOException {
        this.directory = directory;
        this.before = read(directory);
    }

    /**
     * Prepares to corrupt what is written from now on.
     *
     * @param directory a directory of the default file system
     */
    public static Corruption ofLaterWrites(Path directory) throws IOException {
        return new Corruption(directory);
    }

    /**
     * Flips a bit, or fills a sector with zeros or noise. File names and lengths stay the same.
     *
     * @param anywhere whether to choose among all bytes, rather than those that have changed since this instance was created
     * @return what was done, for people
     */
    public String apply(Random random, boolean anywhere) throws IOException {
        Map<Path, byte[]> now = read(directory);
        List<List<Target>> files = new ArrayList<>();
        now.forEach((file, content) -> {
            List<Target> changed =
                    changed(file, anywhere ? new byte[0] : before.getOrDefault(file, new byte[0]), content);
            if (!changed.isEmpty()) {
                files.add(changed);
            }
        });
        if (files.isEmpty()) {
            return "nothing to corrupt";
        }
        List<Target> targets = files.get(random.nextInt(files.size()));
        Target target = targets.get(random.nextInt(targets.size()));
        byte[] content = Files.readAllBytes(target.file());
        String what = corrupt(content, target.position(), random);
        Files.write(target.file(), content);
        return what + " at byte " + target.position() + " of " + directory.relativize(target.file());
    }

    private static List<Target> changed(Path file, byte[] before, byte[] now) {
        List<Target> changed = new ArrayList<>();
        for (int at = 0; at < now.length; at++) {
            boolean isNew = at >= before.length || now[at] != before[at];
            // Files are often padded with a repeated word, which would otherwise get most of the hits.
            if (isNew && (at < Long.BYTES || now[at] != now[at - Long.BYTES])) {
                changed.add(new Target(file, at));
            }
        }
        return changed;
    }

    private static String corrupt(byte[] content, int position, Random random) {
        int from = position / Versions.SECTOR * Versions.SECTOR;
        int to = Math.min(content.length, from + Versions.SECTOR);
        return switch (random.nextInt(4)) {
            case 0 -> {
                Arrays.fill(content, from, to, (byte) 0);
                yield "a zeroed sector";
            }
            case 1 -> {
                byte[] noise = new byte[to - from];
                random.nextBytes(noise);
                System.arraycopy(noise, 0, content, from, noise.length);
                yield "a sector of noise";
            }
            default -> {
                content[position] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                yield "a flipped bit";
            }
        };
    }

    private static Map<Path, byte[]> read(Path directory) throws IOException {
        Map<Path, byte[]> files = new TreeMap<>();
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                files.put(file, Files.readAllBytes(file));
            }
        }
        return files;
    }
}
