package io.binnacle.embedded;

import io.binnacle.embedded.Control.Operation;
import java.net.URI;
import java.time.Duration;

/**
 * One member of an {@link EtcdCluster}, and the faults it can suffer. It keeps its addresses and data across restarts.
 * A cut, a slow disk and a wrong clock also outlast a restart; {@link EtcdCluster#heal()} ends all faults. Thread-safe.
 */
public final class EtcdMember {

    final Control control;
    private final int index;

    EtcdMember(Control control, int index) {
        this.control = control;
        this.index = index;
    }

    /** {@return the name: {@code etcd0}, {@code etcd1} and so on, unless {@code --name} was given} */
    public String name() {
        return control.addresses().get(index).name();
    }

    /** {@return the member id, as in response headers and the member list} */
    public long id() {
        return Long.parseLong(perform(Operation.ID));
    }

    /** {@return the URL that clients connect to} */
    public URI clientEndpoint() {
        return control.addresses().get(index).client();
    }

    /** {@return the URL that other members connect to} */
    public URI peerEndpoint() {
        return control.addresses().get(index).peer();
    }

    /** {@return false once the member was stopped or killed, has failed, or was removed from the cluster} */
    public boolean isRunning() {
        return Boolean.parseBoolean(perform(Operation.IS_RUNNING));
    }

    /**
     * Starts the member if it is not running. Returns once it serves clients, or at once if it cannot reach a majority
     * yet.
     *
     * @throws IllegalStateException if it cannot start
     */
    public void start() {
        perform(Operation.START);
    }

    /** Shuts the member down cleanly, if it is running. A leader first hands over to another member. */
    public void stop() {
        perform(Operation.STOP);
    }

    /** Stops the member, then starts it. */
    public void restart() {
        perform(Operation.RESTART);
    }

    /**
     * Ends the member as {@code kill -9} would, if it is running. Connections drop without notice, nothing more is
     * written, and a leader does not hand over. The next start recovers from the write-ahead log.
     */
    public void kill() {
        perform(Operation.KILL);
    }

    /**
     * Freezes the member as {@code kill -STOP} would. Connections stay open and get no answer, while time goes on.
     *
     * @throws IllegalStateException if it is not running
     */
    public void pause() {
        perform(Operation.PAUSE);
    }

    /** Ends a {@link #pause()}. */
    public void resume() {
        perform(Operation.RESUME);
    }

    /** Cuts the network between this member and the others, in both directions. Clients still reach it. */
    public void cutOff() {
        perform(Operation.CUT_OFF);
    }

    /** Ends a {@link #cutOff()}. */
    public void reconnect() {
        perform(Operation.RECONNECT);
    }

    /**
     * Slows the member's disk, whether real or in memory.
     *
     * @param delay added to every sync; {@link Duration#ZERO} ends the fault
     */
    public void slowDisk(Duration delay) {
        control.perform(Operation.SLOW_DISK, index, delay);
    }

    /**
     * Makes the member's clock jump. Forwards, that much time passes at once: tokens expire and, on the leader, so do
     * leases. The call returns once their keys are gone, unless a fault or an alarm delays that. Backwards, only the
     * date changes, as on a real machine.
     *
     * @param by how far, at most 50 years in all
     */
    public void jumpClock(Duration by) {
        control.perform(Operation.JUMP_CLOCK, index, by);
    }

    /**
     * Moves the leadership to this member, and waits until the others follow it.
     *
     * @throws IllegalStateException if it cannot reach a majority
     */
    public void makeLeader() {
        perform(Operation.MAKE_LEADER);
    }

    /** {@return the name and state, for messages} */
    @Override
    public String toString() {
        return perform(Operation.TO_STRING);
    }

    private String perform(Operation operation) {
        return control.perform(operation, index, Duration.ZERO);
    }
}
