/**
 * The bytes of commits, states, requests and decisions, on the wire and on disk. Golden files in the tests hold them. Read {@link
 * dev.confab.internal.state.codec.CommitCodec} first.
 */
@NullMarked
package dev.confab.internal.state.codec;

import org.jspecify.annotations.NullMarked;
