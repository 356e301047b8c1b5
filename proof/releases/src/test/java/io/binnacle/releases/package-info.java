/** Checks today's classes and artifacts against those recorded of each release. See proof/releases/README.md. */
@NullMarked
package io.binnacle.releases;

import org.jspecify.annotations.NullMarked;
