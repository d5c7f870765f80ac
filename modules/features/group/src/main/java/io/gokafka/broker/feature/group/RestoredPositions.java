package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.state.RestoreMark;
import io.gokafka.broker.peer.PeerRequest;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Some of a group's restored offsets, and the client that has fetched them or has read the records there. */
record RestoredPositions(String group, RestoreMark.Reader client, List<Position> positions) {
    static final PeerRequest.Codec<RestoredPositions> CODEC =
            new PeerRequest.Codec<>(RestoredPositions::write, RestoredPositions::read);

    /** The topic ID keeps a late report about one restore from counting for the next. */
    record Position(TopicPartition partition, UUID topicId, long offset) {}

    RestoredPositions {
        positions = List.copyOf(positions);
    }

    private void write(DataOutput out) throws IOException {
        out.writeUTF(group);
        out.writeInt(client.clientId());
        out.writeInt(client.host());
        out.writeInt(positions.size());
        for (Position position : positions) {
            out.writeUTF(position.partition().topic());
            out.writeInt(position.partition().partition());
            out.writeLong(position.topicId().getMostSignificantBits());
            out.writeLong(position.topicId().getLeastSignificantBits());
            out.writeLong(position.offset());
        }
    }

    private static RestoredPositions read(DataInput in) throws IOException {
        String group = in.readUTF();
        RestoreMark.Reader client = new RestoreMark.Reader(in.readInt(), in.readInt());
        List<Position> positions = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            positions.add(new Position(
                    new TopicPartition(in.readUTF(), in.readInt()),
                    new UUID(in.readLong(), in.readLong()),
                    in.readLong()));
        }
        return new RestoredPositions(group, client, positions);
    }
}
