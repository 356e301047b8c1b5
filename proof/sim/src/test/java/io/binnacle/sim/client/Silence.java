package io.binnacle.sim.client;

import io.binnacle.mvcc.EventBatch;
import io.binnacle.raft.Message;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.LifeWatcher;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.World;
import java.io.IOException;
import java.util.List;

/** A listener for tests in which no events are expected. */
final class Silence implements LifeWatcher {

    /** A host that has never run a process. */
    static Host host() throws IOException {
        World world = new World(1, null);
        Silence silence = new Silence();
        return new Host(world, 1, new PeerNet(world, silence), silence);
    }

    @Override
    public void started(Life life) {}

    @Override
    public void notStarted(Host host, Exception why) {}

    @Override
    public void changed(Life life, List<EventBatch> batches) {}

    @Override
    public void sent(Life life, Message message) {}

    @Override
    public void received(Life life, Message message) {}

    @Override
    public void turned(Life life) {}

    @Override
    public void died(Life life, Throwable why) {}
}
