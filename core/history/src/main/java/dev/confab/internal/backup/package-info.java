/**
 * Automatic backups in a shared directory or a bucket, and the restore when a cluster is founded. Read {@code Backups} first, then {@code
 * BackupWriter} and {@code BackupRestore}. "Directory" means either; {@code BackupStore} hides the difference.
 * What a backup contains is in {@code history}.
 */
@NullMarked
package dev.confab.internal.backup;

import org.jspecify.annotations.NullMarked;
