/**
 * Numbers, durations, sizes and quoted strings in the forms that Go programs read and print, and the wording that the
 * tools' reports share.
 *
 * <p>Each class is an entry point. All are pure functions, so any thread may call them, and none may do I/O.
 */
@NullMarked
package io.binnacle.base.text;

import org.jspecify.annotations.NullMarked;
