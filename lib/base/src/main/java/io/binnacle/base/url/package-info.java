/**
 * Validates, parses and formats member URLs as etcd does. The server, its flags and the tools all use this package, so
 * they agree. {@link io.binnacle.base.url.ProxyRules} says which addresses are behind a forward proxy.
 *
 * <p>Entry point: {@link io.binnacle.base.url.MemberUrl}. Only {@link io.binnacle.base.url.ResolvedUrls} and
 * {@link io.binnacle.base.url.Lookups} resolve names, and only the latter starts threads.
 */
@NullMarked
package io.binnacle.base.url;

import org.jspecify.annotations.NullMarked;
