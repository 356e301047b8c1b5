package io.binnacle.embedded;

import io.binnacle.embedded.log.QuietLoggers;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.FlagError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cluster in this JVM, which must be Java 21 or newer. Thread-safe. */
final class LocalCluster implements Control, AutoCloseable {

    private final Members members = new Members();
    private final Ports ports = new Ports();
    private final Footprint footprint = new Footprint();
    private final boolean debug;
    private volatile @Nullable Path certificate;

    private LocalCluster(boolean debug) {
        this.debug = debug;
        if (debug) QuietLoggers.ask();
    }

    static LocalCluster start(ClusterSpec spec) {
        LocalCluster cluster = new LocalCluster(spec.debug());
        try {
            cluster.open(spec);
            return cluster;
        } catch (RuntimeException | Error failed) {
            try (cluster) {
                throw failed;
            }
        }
    }

    private void open(ClusterSpec spec) {
        Planner planner = new Planner(spec.directory(), ports, footprint);
        try {
            if (spec.ssl()) certificate = planner.secure();
            planner.plan(spec.name(), spec.flags()).forEach(members::add);
        } catch (FlagError | ConfigError wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        } catch (IOException | GeneralSecurityException failed) {
            throw new IllegalStateException("cannot prepare the cluster: " + failed, failed);
        }
        members.start(members.all());
        footprint.keep();
    }

    @Override
    public List<Address> addresses() {
        return members.all().stream().map(LocalNode::address).toList();
    }

    @Override
    public @Nullable Path certificate() {
        return certificate;
    }

    LocalNode node(int index) {
        return members.all().get(index);
    }

    @Override
    public String perform(Operation operation, int member, Duration span) {
        LocalNode node = node(member);
        return switch (operation) {
            case START_ALL -> done(() -> members.start(members.all()));
            case STOP_ALL -> done(members::stop);
            case LEADER -> String.valueOf(members.all().indexOf(members.leader()));
            case HEAL -> done(members::heal);
            case RESET -> done(members::reset);
            case CLOSE -> done(this::close);
            case ID -> String.valueOf(node.id());
            case IS_RUNNING -> String.valueOf(node.isRunning());
            case TO_STRING -> node.toString();
            case START -> done(node::start);
            case STOP -> done(node::stop);
            case RESTART -> done(node::restart);
            case KILL -> done(node::kill);
            case PAUSE -> done(node::pause);
            case RESUME -> done(node::resume);
            case CUT_OFF -> done(() -> node.faults().cutOff(true));
            case RECONNECT -> done(() -> node.faults().cutOff(false));
            case SLOW_DISK -> done(() -> node.faults().delaySyncs(span));
            case JUMP_CLOCK -> done(() -> node.jumpClock(span));
            case MAKE_LEADER -> done(node::makeLeader);
        };
    }

    private static String done(Runnable action) {
        action.run();
        return "";
    }

    @Override
    public void close() {
        synchronized (members) {
            if (!members.retire()) return;
            try (footprint;
                    ports) {
                members.stop();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            } finally {
                if (debug) QuietLoggers.release();
            }
        }
    }
}
