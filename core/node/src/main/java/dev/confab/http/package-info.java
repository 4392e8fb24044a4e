/** The options of the HTTP API, through which people, pipelines and other languages reach a cluster: {@link dev.confab.http.HttpApi}. */
@NullMarked
package dev.confab.http;

import org.jspecify.annotations.NullMarked;
