/**
 * OpenStack Swift, with a Keystone v3 login.
 *
 * <p>Entry point: {@link io.binnacle.cloud.swift.SwiftBucket}. Runs on the caller's thread. Knows no other provider.
 */
@NullMarked
package io.binnacle.cloud.swift;

import org.jspecify.annotations.NullMarked;
