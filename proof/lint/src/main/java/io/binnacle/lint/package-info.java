/**
 * Checks and formats the repository's Java sources. Entry point: {@link io.binnacle.lint.Lint}. It reads sources as
 * text and depends on no other module.
 */
@NullMarked
package io.binnacle.lint;

import org.jspecify.annotations.NullMarked;
