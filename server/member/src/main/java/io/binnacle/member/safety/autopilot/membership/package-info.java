/**
 * What the autopilot does about members in mode {@code full}: it replaces the lost, promotes learners and follows new
 * addresses. docs/adr/0021-amnesia.md has the rules.
 *
 * <p>A member that needs a change sends a {@code MembershipRequest}, from {@code Rejoin} or {@code AddressUpdate}. The
 * receiver's {@code MembershipDuty} does what the pure {@code MembershipRules} say. The package proposes only what an
 * operator could, and knows no sockets or services.
 *
 * <p>In a StatefulSet, {@code PodPlacement}, {@code PodGuard} and {@code ScaleWatch} make the members follow
 * {@code replicas}. docs/adr/0026-statefulset.md has those rules.
 */
@NullMarked
package io.binnacle.member.safety.autopilot.membership;

import org.jspecify.annotations.NullMarked;
