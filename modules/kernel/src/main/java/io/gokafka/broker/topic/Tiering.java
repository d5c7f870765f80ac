package io.gokafka.broker.topic;

import io.gokafka.broker.topic.TopicConfig.Retention;
import java.util.Map;

/**
 * A topic's settings of tiered storage.
 *
 * @param isCopyDisabled whether uploads have stopped, while the uploaded records stay
 * @param deletesOnDisable whether the uploaded records are deleted when tiering is off
 * @param local how long uploaded records stay on the disks; {@link #AS_RETENTION} for the topic's retention
 */
public record Tiering(boolean isOn, boolean isCopyDisabled, boolean deletesOnDisable, Retention local) {
    /** The name of the switch. */
    public static final String ENABLE = "remote.storage.enable";

    /** The name of the setting that stops uploads. */
    public static final String COPY_DISABLE = "remote.log.copy.disable";

    /** The name of the setting that allows switching off. */
    public static final String DELETE_ON_DISABLE = "remote.log.delete.on.disable";

    /** A local limit that equals the limit of the whole topic. */
    public static final long AS_RETENTION = -2;

    /** Of a topic that sets nothing. */
    public static final Tiering OFF = new Tiering(false, false, false, new Retention(AS_RETENTION, AS_RETENTION));

    /** Whether a topic setting belongs to tiered storage. */
    public static boolean hasSetting(String name) {
        return name.startsWith("remote.") || name.startsWith("local.retention.");
    }

    /** Whether a topic's own settings switch tiering on. */
    public static boolean isOnIn(Map<String, String> configs) {
        return Boolean.parseBoolean(configs.getOrDefault(ENABLE, "").strip());
    }

    /** Whether new records are uploaded, and uploaded records leave the disks. */
    public boolean uploads() {
        return isOn && !isCopyDisabled;
    }

    /** Whether the records that only the object store has are to be deleted. */
    public boolean deletesRemote() {
        return !isOn && deletesOnDisable;
    }

    Retention localWithin(Retention whole) {
        return new Retention(
                local.maxAgeMillis() == AS_RETENTION ? whole.maxAgeMillis() : local.maxAgeMillis(),
                local.maxBytes() == AS_RETENTION ? whole.maxBytes() : local.maxBytes());
    }

    Tiering withOn(boolean value) {
        return new Tiering(value, isCopyDisabled, deletesOnDisable, local);
    }

    Tiering withCopyDisabled(boolean value) {
        return new Tiering(isOn, value, deletesOnDisable, local);
    }

    Tiering withDeleteOnDisable(boolean value) {
        return new Tiering(isOn, isCopyDisabled, value, local);
    }

    Tiering withLocalMillis(long millis) {
        return new Tiering(isOn, isCopyDisabled, deletesOnDisable, new Retention(millis, local.maxBytes()));
    }

    Tiering withLocalBytes(long bytes) {
        return new Tiering(isOn, isCopyDisabled, deletesOnDisable, new Retention(local.maxAgeMillis(), bytes));
    }
}
