package io.gokafka.common.request;

import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.Request;
import java.lang.reflect.ParameterizedType;
import java.util.List;
import java.util.stream.Stream;

/** Lists the request types, for code that must handle every one of them. */
public final class RequestTypes {
    /** The requests that only brokers send each other. */
    public static final List<Class<?>> INTERNAL = List.of(
            AskForSourceSettings.class,
            CheckShareGroup.class,
            CheckTieringOff.class,
            ContactBroker.class,
            DescribeCopies.class,
            DescribeFounding.class,
            DescribeLeaders.class,
            DescribeRestoredLogs.class,
            ExportPartition.class,
            FindObject.class,
            FindUnlistedObjects.class,
            HoldCommits.class,
            ImportState.class,
            JoinCluster.class,
            ListShareStates.class,
            ListTieredObjects.class,
            MeasureQueues.class,
            OpenShareState.class,
            PinLogs.class,
            ReportStalledPartitions.class,
            ResetShareStates.class,
            ShareSourceSettings.class,
            SyncLinkSchemas.class,
            UploadLog.class,
            WriteShareStates.class);

    /** The requests of the API, followed by the internal ones. */
    public static final List<Class<?>> ALL = Stream.concat(
                    Stream.of(Request.class.getPermittedSubclasses()).filter(type -> type != InternalRequest.class),
                    INTERNAL.stream())
            .toList();

    private RequestTypes() {}

    /** The response type of a request type. Throws {@link IllegalArgumentException} for any other class. */
    public static Class<?> responseOf(Class<?> request) {
        for (var type : request.getGenericInterfaces()) {
            if (type instanceof ParameterizedType generic
                    && Request.class.isAssignableFrom((Class<?>) generic.getRawType())) {
                return (Class<?>) generic.getActualTypeArguments()[0];
            }
        }
        throw new IllegalArgumentException(request.getName() + " is not a request type");
    }
}
