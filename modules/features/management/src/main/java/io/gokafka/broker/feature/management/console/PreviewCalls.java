package io.gokafka.broker.feature.management.console;

import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.admin.RecordLoss;
import io.gokafka.broker.admin.SettingsPreview;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.decision.DeletionGuards;
import java.util.List;
import java.util.Optional;

/** Previews of changes, for the console's confirmation dialogs. These calls change nothing. */
final class PreviewCalls {
    /** {@code loss} describes the records that would be deleted, and is absent if there are none. */
    private record Preview(List<String> changes, Optional<String> loss, long records) {
        static Preview of(List<String> changes, RecordLoss loss) {
            return new Preview(
                    changes, Optional.of(loss).filter(RecordLoss::isPossible).map(RecordLoss::text), loss.records());
        }
    }

    private PreviewCalls() {}

    static Object topic(Call call) {
        return view(call, SettingsPreview.ofTopic(call, call.name(), changes(call)));
    }

    static Object cluster(Call call) {
        return view(call, SettingsPreview.ofBrokers(call, Optional.empty(), changes(call)));
    }

    static Object broker(Call call) {
        call.needs(Right.cluster(Operation.ALTER_CONFIGS));
        return view(
                call,
                SettingsPreview.ofBrokers(call, Optional.of(BrokerCalls.broker(call, call.name())), changes(call)));
    }

    static Object deletion(Call call) {
        Metadata.Topic topic = call.topic(call.name());
        ClusterImage image = call.backend().image().get();
        image.topic(topic.id()).ifPresent(found -> DeletionGuards.checkTopic(image, found));
        return Preview.of(List.of(), RecordLoss.all(call, topic));
    }

    private static List<AlterTopicConfig.Change> changes(Call call) {
        return SettingCalls.changes(call.fields().only("settings"));
    }

    private static Preview view(Call call, SettingsPreview preview) {
        return Preview.of(
                preview.differences().stream()
                        .map(SettingsPreview.Difference::text)
                        .toList(),
                RecordLoss.of(call, preview.risks(), call.backend().clock().millis()));
    }
}
