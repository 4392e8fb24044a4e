/** Backups of whole nodes with a long history, a small heap and a faulty network. Read {@code LastBackupTest} first. */
package dev.confab.faulttest.backup;
