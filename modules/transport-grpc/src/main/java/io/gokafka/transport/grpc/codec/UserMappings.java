package io.gokafka.transport.grpc.codec;

import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.DescribeUsers;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.transport.grpc.proto.AlterUserRequest;
import io.gokafka.transport.grpc.proto.AlterUserResponse;
import io.gokafka.transport.grpc.proto.DescribeUsersRequest;
import io.gokafka.transport.grpc.proto.DescribeUsersResponse;
import io.gokafka.transport.grpc.proto.SecurityGrpc;
import io.gokafka.transport.grpc.proto.UserDescription;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Changing and listing users. */
final class UserMappings {
    static final Mapping<AlterUser, AlterUser.Result, AlterUserRequest, AlterUserResponse> ALTER =
            new FunctionMapping<>(
                    AlterUser.class,
                    SecurityGrpc.getAlterUserMethod(),
                    false,
                    UserMappings::writeChange,
                    UserMappings::readChange,
                    _ -> AlterUserResponse.getDefaultInstance(),
                    _ -> new AlterUser.Result());

    static final Mapping<DescribeUsers, DescribeUsers.Result, DescribeUsersRequest, DescribeUsersResponse> DESCRIBE =
            new FunctionMapping<>(
                    DescribeUsers.class,
                    SecurityGrpc.getDescribeUsersMethod(),
                    true,
                    _ -> DescribeUsersRequest.getDefaultInstance(),
                    _ -> new DescribeUsers(),
                    answer -> DescribeUsersResponse.newBuilder()
                            .addAllUsers(answer.users().stream()
                                    .map(UserMappings::write)
                                    .toList())
                            .build(),
                    message -> new DescribeUsers.Result(message.getUsersList().stream()
                            .map(UserMappings::read)
                            .toList()));

    private UserMappings() {}

    private static AlterUserRequest writeChange(AlterUser request) {
        AlterUserRequest.Builder message = AlterUserRequest.newBuilder().setName(request.name());
        request.set().forEach(credential -> message.addSet(credential.encoded()));
        request.remove().forEach(mechanism -> message.addRemove(mechanism.saslName()));
        request.exists().ifPresent(message::setExists);
        return message.build();
    }

    private static AlterUser readChange(AlterUserRequest message) {
        return new AlterUser(
                message.getName(),
                message.getSetList().stream().map(ScramCredential::parse).toList(),
                message.getRemoveList().stream().map(UserMappings::mechanism).toList(),
                message.hasExists() ? Optional.of(message.getExists()) : Optional.empty());
    }

    private static UserDescription write(DescribeUsers.User user) {
        UserDescription.Builder message =
                UserDescription.newBuilder().setName(user.name()).setSuperUser(user.isSuper());
        user.iterations().forEach((mechanism, iterations) -> message.putIterations(mechanism.saslName(), iterations));
        user.salts().forEach((mechanism, salt) -> message.putSalts(mechanism.saslName(), salt));
        return message.build();
    }

    private static DescribeUsers.User read(UserDescription user) {
        Map<ScramMechanism, Integer> iterations = new EnumMap<>(ScramMechanism.class);
        user.getIterationsMap().forEach((name, count) -> iterations.put(mechanism(name), count));
        Map<ScramMechanism, String> salts = new EnumMap<>(ScramMechanism.class);
        user.getSaltsMap().forEach((name, salt) -> salts.put(mechanism(name), salt));
        return new DescribeUsers.User(user.getName(), iterations, user.getSuperUser(), salts);
    }

    private static ScramMechanism mechanism(String name) {
        return ScramMechanism.named(name)
                .orElseThrow(() ->
                        new IllegalArgumentException("'" + name + "' is neither SCRAM-SHA-256 nor SCRAM-SHA-512"));
    }
}
