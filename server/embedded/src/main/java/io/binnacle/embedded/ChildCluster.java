package io.binnacle.embedded;

import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A cluster in the child JVM. Thread-safe. */
final class ChildCluster implements Control {

    private static final Cleaner CLEANER = Cleaner.create();

    private final ChildJvm child;
    private final String id;
    private final @Nullable Path certificate;
    private final List<Address> addresses = new ArrayList<>();

    private ChildCluster(ChildJvm child, String id, Deque<String> opened) {
        this.child = child;
        this.id = id;
        String file = opened.remove();
        this.certificate = file.isEmpty() ? null : Path.of(file);
        while (!opened.isEmpty()) {
            addresses.add(new Address(opened.remove(), URI.create(opened.remove()), URI.create(opened.remove())));
        }
    }

    static ChildCluster start(ClusterSpec spec) {
        ChildJvm child = ChildJvm.get();
        String id = UUID.randomUUID().toString();
        List<String> request = new ArrayList<>(List.of(Pipe.OPEN, id));
        spec.addTo(request);
        CompletableFuture<Deque<String>> reply = child.send(request);
        try {
            return new ChildCluster(child, id, child.await(reply));
        } catch (IllegalStateException failed) {
            var unused = reply.thenRun(forgetting(child, id)); // after an interrupt, the start goes on
            throw failed;
        }
    }

    private static Runnable forgetting(ChildJvm child, String id) {
        return () -> {
            var unused = child.send(List.of(Pipe.FORGET, id));
        };
    }

    @Override
    public List<Address> addresses() {
        return addresses;
    }

    @Override
    public @Nullable Path certificate() {
        return certificate;
    }

    @Override
    public String perform(Operation operation, int member, Duration span) {
        // A closed cluster still answers, for as long as anyone can ask.
        if (operation == Operation.CLOSE) CLEANER.register(this, forgetting(child, id));
        try {
            return child.await(child.send(
                            List.of(Pipe.PERFORM, id, operation.name(), String.valueOf(member), span.toString())))
                    .remove();
        } finally {
            Reference.reachabilityFence(this);
        }
    }
}
