package io.gokafka.broker.feature.schema;

import io.gokafka.api.config.Settings;
import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.AlterSchemaMode;
import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.DeleteSchemaVersion;
import io.gokafka.api.request.DeleteSubject;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeSchemaSettings;
import io.gokafka.api.request.DescribeSchemaVersion;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindSchemaVersion;
import io.gokafka.api.request.ListSchemaVersions;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.ListSubjects;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.security.access.FeatureRules;

/** The schema registry. It has the rights of its requests, and refuses the requests as long as it keeps no state. */
public final class SchemaFeature implements BrokerFeature {
    @Override
    public void addRules(FeatureRules rules) {
        SchemaRules.addTo(rules);
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        return context -> {
            refuse(context, RegisterSchema.class);
            refuse(context, FindSchemaVersion.class);
            refuse(context, CheckSchema.class);
            refuse(context, DescribeSchema.class);
            refuse(context, DescribeSchemaVersion.class);
            refuse(context, ListSubjects.class);
            refuse(context, ListSchemas.class);
            refuse(context, ListSchemaVersions.class);
            refuse(context, DeleteSubject.class);
            refuse(context, DeleteSchemaVersion.class);
            refuse(context, DescribeSchemaSettings.class);
            refuse(context, AlterSchemaConfig.class);
            refuse(context, AlterSchemaMode.class);
        };
    }

    private static <Q extends Request<R>, R extends Response> void refuse(FeatureContext context, Class<Q> kind) {
        context.requests().add(kind, (_, _) -> {
            throw new RequestException(ErrorCode.UNSUPPORTED, "this broker keeps no schemas");
        });
    }
}
