package io.binnacle.member.wiring;

import io.binnacle.io.WatchedDisk;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.world.MemberListener;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.safety.autopilot.membership.Scale;
import io.binnacle.member.safety.guard.AmnesiaGuard;
import io.binnacle.member.serving.audit.AuditLog;
import io.binnacle.rpc.Loop;
import java.security.SecureRandom;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * What the server or the simulator lends a member.
 *
 * @param world its disk, clock, transport and wakers
 * @param disk sees the writes to that disk
 * @param loops the event loops that run its calls
 * @param peerCalls sends its HTTP requests to other members
 * @param scale reads its StatefulSet
 * @param listening how it waits for former peers if it is alone
 * @param jitter spreads the watchers' progress notifications
 * @param secrets salts passwords, and makes the secret by which peers know this process
 * @param audit takes its audit records; null if it keeps none
 */
public record MemberHost(
        MemberWorld world,
        WatchedDisk disk,
        List<? extends Loop> loops,
        PeerCalls peerCalls,
        Scale.Source scale,
        AmnesiaGuard.Listening listening,
        SplittableRandom jitter,
        SecureRandom secrets,
        MemberListener listener,
        @Nullable AuditLog audit) {}
