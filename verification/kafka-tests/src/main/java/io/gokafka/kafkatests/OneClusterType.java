package io.gokafka.kafkatests;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Kafka runs many tests twice, with and without controllers of their own. For gokafka both runs are the same, so only one runs. */
public final class OneClusterType implements ExecutionCondition {
    private static final Pattern TYPE = Pattern.compile("Type=Raft-\\w+");

    private final Map<String, String> firstTypes = new HashMap<>();

    /** For JUnit. */
    public OneClusterType() {}

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        Matcher type = TYPE.matcher(context.getDisplayName());
        return type.find()
                        && !firstTypes
                                .computeIfAbsent(
                                        context.getParent().orElseThrow().getUniqueId(), _ -> type.group())
                                .equals(type.group())
                ? ConditionEvaluationResult.disabled("the other type runs")
                : ConditionEvaluationResult.enabled("the first type");
    }
}
