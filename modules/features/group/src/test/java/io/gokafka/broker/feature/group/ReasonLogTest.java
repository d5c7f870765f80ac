package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.RequestContext;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

final class ReasonLogTest {
    @Test
    void whyAMemberWasRemovedIsLoggedAsTextOnOneLine() {
        List<String> lines = new ArrayList<>();
        Logger logger = Logger.getLogger(ReasonLog.class.getName());
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord record) {
                lines.add(MessageFormat.format(record.getMessage(), record.getParameters()));
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        logger.addHandler(handler);
        try {
            ReasonLog.left(
                    new LeaveGroup(
                            "readers",
                            List.of(
                                    new LeaveGroup.Member("a", Optional.empty(), "stuck\n\u001b[31mfor hours"),
                                    new LeaveGroup.Member("b", Optional.empty(), ""),
                                    new LeaveGroup.Member("c", Optional.empty(), "is none"))),
                    new LeaveGroup.Result(List.of(
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(Failure.of(ErrorCode.UNKNOWN_MEMBER, "there is none")))),
                    new RequestContext("ops", "10.0.0.1:5"));
        } finally {
            logger.removeHandler(handler);
        }
        assertEquals(
                List.of("Group readers: member a left at the request of ops (10.0.0.1:5):"
                        + " stuck\\u000a\\u001b[31mfor hours"),
                lines);
    }
}
