package io.gokafka.consensus.jgroups.stack;

import java.util.ArrayList;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.fork.ForkProtocol;
import org.jgroups.fork.ForkProtocolStack;
import org.jgroups.fork.UnknownForkHandler;
import org.jgroups.protocols.FORK;
import org.jgroups.stack.Configurator;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack;
import org.jspecify.annotations.Nullable;

/**
 * FORK for thousands of groups. Each group that is connected tells it the broker's address, and FORK passes that on to all groups; ours
 * passes on only another one than before.
 *
 * <p><b>Threading.</b> Safe for use by several threads, as FORK is.
 */
final class OnceFork extends FORK {
    OnceFork() {
        setId(ClassConfigurator.getProtocolId(FORK.class));
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // as FORK does
    public <T extends Protocol> T setAddress(@Nullable Address address) {
        return address != null && address.equals(local_addr) ? (T) this : super.setAddress(address);
    }

    /** As FORK does, with a {@link GroupStack}. */
    @Override
    public synchronized ProtocolStack createForkStack(String group, List<Protocol> protocols, boolean initialize)
            throws Exception {
        if (get(group) == null) {
            List<Protocol> bottomUp = new ArrayList<>(protocols);
            bottomUp.addFirst(new ForkProtocol(group).setDownProtocol(this));
            new GroupStack(getUnknownForkHandler(), bottomUp, group)
                    .setChannel(stack.getChannel())
                    .init();
            fork_stacks.put(group, bottomUp.getFirst());
        }
        return super.createForkStack(group, protocols, initialize);
    }

    /** Leaves out JGroups' search, by reflection, for addresses and components to configure. A group's protocols have none. */
    private static final class GroupStack extends ForkProtocolStack {
        GroupStack(UnknownForkHandler unknown, List<Protocol> bottomUp, String group) {
            super(unknown, bottomUp, group);
        }

        @Override
        public void init() throws Exception {
            List<Protocol> bottomUp = getProtocols().reversed();
            top_prot = Configurator.connectProtocols(bottomUp);
            top_prot.setUpProtocol(this);
            setDownProtocol(top_prot);
            bottom_prot = getBottomProtocol();
            for (Protocol protocol : bottomUp) {
                protocol.setProtocolStack(this);
                protocol.init();
            }
        }
    }
}
