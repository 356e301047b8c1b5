/**
 * Numbers, durations, sizes and quoted strings in the forms that Go programs read and print. Pure functions.
 */
@NullMarked
package io.binnacle.base.text;

import org.jspecify.annotations.NullMarked;
