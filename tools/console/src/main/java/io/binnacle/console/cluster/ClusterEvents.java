package io.binnacle.console.cluster;

import io.binnacle.base.text.ReportText;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.console.contract.Contract;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Elections, alarms and members' states, found by comparing each status with the one before. Thread-safe. */
final class ClusterEvents {
    private static final int EVENTS_MAX = 50;

    private final Deque<Contract.ClusterEvent> events = new ArrayDeque<>();
    private @Nullable ClusterStatus previous;

    synchronized void add(ClusterStatus status) {
        ClusterStatus before = previous;
        previous = status;
        if (before == null) return;
        Set<String> news = facts(status);
        news.removeAll(facts(before));
        for (ClusterStatus.Alarm alarm : before.alarms()) {
            if (status.healthyVoters() > 0 && !status.alarms().contains(alarm))
                news.add("The alarm " + alarm.type() + " has ended");
        }
        for (String text : news) events.addFirst(new Contract.ClusterEvent(before.time(), status.time(), text));
        while (events.size() > EVENTS_MAX) events.removeLast();
    }

    private static Set<String> facts(ClusterStatus status) {
        Set<String> facts = new LinkedHashSet<>();
        for (MemberStatus member : status.members()) {
            facts.add(member.label() + " is " + ReportText.of(member.state()));
            boolean leads = status.members().stream()
                    .map(MemberStatus::sample)
                    .anyMatch(one -> one != null && one.leader() != 0 && one.leader() == member.id());
            if (leads) facts.add(member.label() + " became the leader");
        }
        status.alarms().forEach(alarm -> facts.add("The alarm " + alarm.type() + " was raised"));
        return facts;
    }

    /** Newest first. */
    synchronized List<Contract.ClusterEvent> list() {
        return List.copyOf(events);
    }
}
