package io.binnacle.sim.fault;

import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** A minority of the hosts, each with its own fault that does not clear by itself. */
record BrokenMinority(World world, PeerNet net, SplittableRandom random) {

    private enum Trouble {
        DEAD,
        PAUSED,
        /** Can send but not receive. */
        DEAF,
        /** Can receive but not send. */
        MUTE,
        SLOW_DISK
    }

    /** Breaks some hosts for a while and returns the rest. No other host may be broken during that time. */
    List<Host> begin(List<Host> hosts, Consumer<Host> slowDisk, long nanos) {
        List<Host> sound = new ArrayList<>(hosts);
        int count = 1 + random.nextInt((hosts.size() - 1) / 2);
        for (int at = 0; at < count; at++) {
            Host host = sound.remove(random.nextInt(sound.size()));
            Trouble trouble = Trouble.values()[random.nextInt(Trouble.values().length)];
            world.note("host " + host.number() + " stays " + trouble);
            switch (trouble) {
                case DEAD -> host.kill(random.nextBoolean());
                case PAUSED -> host.pause(nanos);
                case DEAF -> hosts.stream().filter(other -> other != host).forEach(other -> net.cut(other, host, true));
                case MUTE -> hosts.stream().filter(other -> other != host).forEach(other -> net.cut(host, other, true));
                case SLOW_DISK -> slowDisk.accept(host);
            }
        }
        return sound;
    }
}
