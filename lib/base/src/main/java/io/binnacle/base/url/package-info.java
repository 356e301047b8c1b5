/**
 * Validates, parses and formats member URLs as etcd does. The server, its flags and the tools all use this package, so
 * they agree.
 *
 * <p>Entry point: {@link io.binnacle.base.url.MemberUrl}. Nothing here owns a thread, and only
 * {@link io.binnacle.base.url.ResolvedUrls} resolves names.
 */
@NullMarked
package io.binnacle.base.url;

import org.jspecify.annotations.NullMarked;
