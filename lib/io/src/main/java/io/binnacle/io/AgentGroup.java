package io.binnacle.io;

import java.util.List;

/** Runs several agents as one. Each cycle of the group runs every agent once, in the given order. */
public record AgentGroup(String name, List<? extends Agent> agents) implements Agent {
    public AgentGroup {
        agents = List.copyOf(agents);
    }

    @Override
    public int doWork() throws Exception {
        int work = 0;
        for (Agent agent : agents) work += agent.doWork();
        return work;
    }

    @Override
    public long nextDeadlineNanos() {
        long earliest = Long.MAX_VALUE;
        for (Agent agent : agents) earliest = Math.min(earliest, agent.nextDeadlineNanos());
        return earliest;
    }

    /** Closes all agents in reverse order, then throws the first failure, if any. */
    @Override
    public void onClose() throws Exception {
        Exception first = null;
        for (Agent agent : agents.reversed()) {
            try {
                agent.onClose();
            } catch (Exception failed) {
                if (first == null) {
                    first = failed;
                } else {
                    first.addSuppressed(failed);
                }
            }
        }
        if (first != null) throw first;
    }
}
