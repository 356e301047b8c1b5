package io.binnacle.proof.cases;

import io.binnacle.proof.process.ServerCommand;
import io.binnacle.proof.process.ServerProcess;
import io.binnacle.proof.process.ServerSetup;
import io.binnacle.proof.process.StartFailure;
import java.time.Duration;

/** A server that is a process. */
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
