package io.gokafka.broker.codec;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Field types that many metadata records share. */
public final class StoredFields {
    private StoredFields() {}

    /** Writes settings, prefixed with their count. */
    public static void writeConfigs(DataOutputStream out, Map<String, String> configs) throws IOException {
        out.writeInt(configs.size());
        for (Map.Entry<String, String> config : configs.entrySet()) {
            out.writeUTF(config.getKey());
            out.writeUTF(config.getValue());
        }
    }

    /** Reads what {@link #writeConfigs} wrote. */
    public static Map<String, String> readConfigs(DataInputStream in) throws IOException {
        int count = StoredInput.count(in);
        Map<String, String> configs = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            configs.put(in.readUTF(), in.readUTF());
        }
        return configs;
    }

    /** Writes strings, prefixed with their count. */
    public static void writeTexts(DataOutputStream out, List<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            out.writeUTF(text);
        }
    }

    /** Reads what {@link #writeTexts} wrote. */
    public static List<String> readTexts(DataInputStream in) throws IOException {
        List<String> texts = new ArrayList<>();
        for (int left = StoredInput.count(in); left > 0; left--) {
            texts.add(in.readUTF());
        }
        return texts;
    }

    /** Writes a UUID as 16 bytes. */
    public static void writeUuid(DataOutputStream out, UUID id) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    /** Reads what {@link #writeUuid} wrote. */
    public static UUID readUuid(DataInputStream in) throws IOException {
        return new UUID(in.readLong(), in.readLong());
    }
}
