package io.binnacle.prove.cases;

import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;

/** Where the servers of cases come from. */
@FunctionalInterface
public interface CaseServers {
    /** Starts one and returns without waiting for it. */
    CaseServer launch(ServerSetup setup) throws StartFailure;

    /** Processes of their own. */
    static CaseServers processes(ServerCommand command) {
        return setup -> ProcessServer.launch(command, setup);
    }

    /** Members inside this JVM, which start in a fraction of the time. They cannot be killed. */
    static CaseServers embedded() {
        return EmbeddedServer::launch;
    }
}
