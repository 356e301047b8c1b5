/**
 * What clients meet: the gRPC services, the admission of their calls, and the audit log of what they changed.
 *
 * <p>This is the highest group, and only {@code wiring} uses it. Start at {@code service.KvService}. Calls run on their
 * event loops. The group knows no sockets.
 */
@NullMarked
package io.binnacle.member.serving;

import org.jspecify.annotations.NullMarked;
