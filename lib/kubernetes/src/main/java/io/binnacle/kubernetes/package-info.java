/**
 * Decodes what Kubernetes stores, shows it as kubectl does and compares it. Secrets stay masked until they are asked
 * for. Start at {@link io.binnacle.kubernetes.Decoder}. Runs on the caller's thread, and must not depend on a store or
 * a client.
 */
@NullMarked
package io.binnacle.kubernetes;

import org.jspecify.annotations.NullMarked;
