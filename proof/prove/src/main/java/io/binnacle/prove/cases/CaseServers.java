package io.binnacle.prove.cases;

import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;

/** A factory for the servers that cases use. */
@FunctionalInterface
public interface CaseServers {
    /** Starts a server without waiting for it. */
    CaseServer launch(ServerSetup setup) throws StartFailure;

    /** Runs servers as separate processes. */
    static CaseServers processes(ServerCommand command) {
        return setup -> ProcessServer.launch(command, setup);
    }

    /** Runs members inside this JVM, where they start in a fraction of the time. They cannot be killed. */
    static CaseServers embedded() {
        return EmbeddedServer::launch;
    }
}
