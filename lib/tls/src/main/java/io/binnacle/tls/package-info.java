/**
 * Reads keys and certificates from PEM files, and decides which certificates are trusted.
 *
 * <p>Entry points: {@link io.binnacle.tls.CertifiedKey} and {@link io.binnacle.tls.Authorities} read the files,
 * {@link io.binnacle.tls.ChainCheck} verifies a chain, and {@link io.binnacle.tls.Trust} and
 * {@link io.binnacle.tls.OwnKey} adapt them to the JDK's TLS. The public classes are thread-safe, but reading a file
 * blocks. The package must not open connections or depend on Netty.
 */
@NullMarked
package io.binnacle.tls;

import org.jspecify.annotations.NullMarked;
