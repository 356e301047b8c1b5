/**
 * The one place that lists a member's services, duties, peer routes and threads. The server and the simulator both open
 * a {@code WiredMember} from {@code MemberSettings}, and give it a {@code MemberHost}: real or simulated.
 *
 * <p>Runs on the thread that starts the member. Knows no flags and no sockets, and starts no thread.
 */
@NullMarked
package io.binnacle.member.wiring;

import org.jspecify.annotations.NullMarked;
