/** JSON as the HTTP API, the status page, the audit and the command line exchange it. Configuration files stay out. Read {@link dev.confab.internal.json.Json} first. */
@NullMarked
package dev.confab.internal.json;

import org.jspecify.annotations.NullMarked;
