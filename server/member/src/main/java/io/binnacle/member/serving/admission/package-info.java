/**
 * Decides by this member's own state whether a call goes on, waits or is refused: who calls, whose turn it is, and
 * whether the heap has room.
 *
 * <p>Entry points: {@code Identities}, {@code WriteAdmission} and {@code IndexMemory}. {@code RefusalStatus} words each
 * refusal. Everything runs on the call's event loop and never blocks. The package proposes nothing and knows no
 * service.
 */
@NullMarked
package io.binnacle.member.serving.admission;

import org.jspecify.annotations.NullMarked;
