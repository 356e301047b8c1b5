package io.binnacle.prove.cases;

import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import java.time.Duration;

/** A server running as a separate process. */
record ProcessServer(ServerProcess process) implements CaseServer {
    static CaseServer launch(ServerCommand command, ServerSetup setup) {
        return new ProcessServer(ServerProcess.launch(command, setup));
    }

    @Override
    public void awaitReady(Duration most) throws StartFailure {
        process.requireReady(most);
    }

    @Override
    public void stop() {
        process.stop();
    }

    @Override
    public void kill() {
        process.kill();
    }

    @Override
    public void close() {
        process.close();
    }
}
