package io.gokafka.cli.work;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.Job;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.text.RecordJson;
import io.gokafka.cli.text.Texts;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes a job in environment variables. No job can keep the command from starting or set any other variable, and a variable is either
 * exact or unset. Closing it deletes its temporary file. Not thread-safe.
 */
final class JobEnvironment implements AutoCloseable {
    private static final String PREFIX = "GOKAFKA_JOB_";

    // Together they stay below the smallest limit on an environment, which is 32 KiB on Windows.
    private static final int MAX_TEXT_BYTES = 16 << 10;
    private static final int MAX_JSON_BYTES = 8 << 10;

    /** The launcher changes these variables, and saves their values in this order. */
    private static final List<String> LOCALE = List.of("LC_ALL", "LC_CTYPE", "LC_MESSAGES");

    private static final String CALLER_LOCALE = "GOKAFKA_CALLER_LOCALE";

    /** Otherwise Java would change characters outside ASCII. */
    private static final boolean IS_UNICODE =
            File.separatorChar != '/' || "UTF-8".equals(System.getProperty("native.encoding"));

    private @Nullable Path file;

    /** Adds the job to the variables that a command inherits. */
    void addTo(Map<String, String> variables, String queue, Job job) throws IOException {
        restoreLocale(variables);
        variables.keySet().removeIf(name -> name.startsWith(PREFIX)); // this worker may itself be a job's command
        Record record = job.record();
        variables.put(PREFIX + "QUEUE", queue);
        variables.put(PREFIX + "TOPIC", job.topic());
        variables.put(PREFIX + "PARTITION", Integer.toString(job.partition()));
        variables.put(PREFIX + "OFFSET", Long.toString(record.offset()));
        variables.put(PREFIX + "TIMESTAMP", Long.toString(record.timestamp()));
        variables.put(PREFIX + "ATTEMPT", Integer.toString(job.deliveryCount()));
        if (record.value() == null) {
            variables.put(PREFIX + "VALUE_IS_NULL", "1");
        }
        addKeyAndHeaders(variables, record);
        addJson(variables, job);
    }

    private static void restoreLocale(Map<String, String> variables) {
        String saved = variables.remove(CALLER_LOCALE);
        String[] values = saved == null ? new String[0] : saved.split(":", LOCALE.size());
        for (int i = 0; i < values.length; i++) {
            if (values[i].isEmpty()) {
                variables.remove(LOCALE.get(i));
            } else {
                variables.put(LOCALE.get(i), values[i]);
            }
        }
    }

    private static void addKeyAndHeaders(Map<String, String> variables, Record record) {
        Map<String, byte @Nullable []> all = new LinkedHashMap<>();
        all.put(PREFIX + "KEY", record.key());
        for (Header header : record.headers()) {
            String name = header.key().replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
            all.put(PREFIX + "HEADER_" + name, header.value());
        }
        int room = MAX_TEXT_BYTES;
        for (Map.Entry<String, byte @Nullable []> each : all.entrySet()) {
            byte[] bytes = each.getValue();
            if (bytes != null && each.getKey().length() + bytes.length <= room) {
                Optional<String> text = Texts.utf8(bytes).filter(JobEnvironment::survives);
                if (text.isPresent()) {
                    variables.put(each.getKey(), text.get());
                    room -= each.getKey().length() + bytes.length;
                }
            }
        }
    }

    private void addJson(Map<String, String> variables, Job job) throws IOException {
        String json = json(job);
        if (json.getBytes(StandardCharsets.UTF_8).length <= MAX_JSON_BYTES && survives(json)) {
            variables.put(PREFIX + "JSON", json);
        } else {
            Path created = Files.createTempFile("gokafka-job-", ".json"); // readable only by this user
            file = created;
            variables.put(PREFIX + "JSON_FILE", Files.writeString(created, json).toString());
        }
    }

    private static String json(Job job) {
        Record record = job.record();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Output out = new Output(bytes);
        new RecordJson()
                .write(
                        new TopicPartition(job.topic(), job.partition()),
                        new Record(record.offset(), record.timestamp(), record.key(), null, record.headers()),
                        out);
        out.flush();
        JsonObject json =
                JsonParser.parseString(bytes.toString(StandardCharsets.UTF_8)).getAsJsonObject();
        json.remove("value");
        return json.toString();
    }

    private static boolean survives(String text) {
        return text.chars().allMatch(c -> c != 0 && (IS_UNICODE || c < 0x80));
    }

    @Override
    public void close() {
        if (file != null) {
            var _ = file.toFile().delete(); // the command may have moved it
        }
    }
}
