/**
 * URLs of members: what etcd accepts as one, and how it is read and written. The server, its flags and the tools all
 * use this, so that they agree.
 *
 * <p>Entry point: {@link io.binnacle.base.url.MemberUrl}. Nothing here has a thread or looks up a name.
 */
@NullMarked
package io.binnacle.base.url;

import org.jspecify.annotations.NullMarked;
