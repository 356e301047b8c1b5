package io.binnacle.prove.process;

import io.binnacle.server.boot.EmbeddedMember;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A member inside this JVM, where it starts in a fraction of the time. It cannot be killed. */
public record EmbeddedServer(EmbeddedMember member) implements RunningServer {
    /** Starts the member without waiting for it to serve. */
    public static EmbeddedServer launch(ServerSetup setup) throws StartFailure {
        try {
            return new EmbeddedServer(EmbeddedMember.start(setup.arguments()));
        } catch (IOException e) {
            throw failure(e);
        } catch (InterruptedException e) {
            throw Waiting.interrupted(e);
        }
    }

    private static StartFailure failure(Exception e) {
        return StartFailure.of("embedded member", String.valueOf(e.getMessage()));
    }

    @Override
    public void requireReady(Duration most) throws StartFailure {
        try {
            member.ready().get(most.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw failure(e);
        } catch (InterruptedException e) {
            throw Waiting.interrupted(e);
        }
    }

    @Override
    public int stop() {
        member.close();
        return 0;
    }

    @Override
    public void kill() {
        throw new IllegalStateException("a member inside this JVM cannot be killed");
    }

    @Override
    public void close() {
        member.close();
    }
}
