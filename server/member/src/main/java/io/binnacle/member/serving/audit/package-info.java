/**
 * Records who changed what. {@code ChangeAudit} sees the entries on the core thread, and {@code CallAudit} the calls on
 * their event loops. Both feed the {@code AuditLog}, which the member's host drains.
 *
 * <p>Nothing here blocks, proposes, or passes on a value, a password or a token.
 */
@NullMarked
package io.binnacle.member.serving.audit;

import org.jspecify.annotations.NullMarked;
