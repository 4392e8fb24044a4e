/** JSON as the HTTP API and the command line exchange it. Configuration files stay out. Read {@link dev.confab.internal.json.JsonObject} first. */
@NullMarked
package dev.confab.internal.json;

import org.jspecify.annotations.NullMarked;
