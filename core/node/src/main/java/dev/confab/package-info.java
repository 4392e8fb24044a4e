/**
 * Confab: start a node, read and write the configuration, hear of changes.
 *
 * <table>
 * <caption>Where to begin</caption>
 * <tr><th>To</th><th>Read</th></tr>
 * <tr><td>start a node</td><td>{@link dev.confab.Confab}, {@link dev.confab.ConfabOptions}</td></tr>
 * <tr><td>read, write, listen</td><td>{@link dev.confab.ConfigMap}, {@link dev.confab.LayeredMap}, {@link dev.confab.Transaction}</td></tr>
 * <tr><td>have typed values</td><td>{@link dev.confab.settings.Setting}</td></tr>
 * <tr><td>undo a change</td><td>{@link dev.confab.Rollback}</td></tr>
 * <tr><td>keep bad values out</td><td>{@link dev.confab.ConfigSchema}, {@link dev.confab.schema.Rule}</td></tr>
 * <tr><td>encrypt values</td><td>{@link dev.confab.Sealing}, {@link dev.confab.sealing.SealKey}</td></tr>
 * <tr><td>watch a node</td><td>{@link dev.confab.Status}, {@link dev.confab.PeerStatus}, {@link dev.confab.Freshness}</td></tr>
 * </table>
 */
@NullMarked
package dev.confab;

import org.jspecify.annotations.NullMarked;
