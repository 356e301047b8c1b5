/** A program that embeds a member. */
@NullMarked
package sample;

import org.jspecify.annotations.NullMarked;
