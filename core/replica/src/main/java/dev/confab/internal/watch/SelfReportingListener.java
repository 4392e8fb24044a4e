package dev.confab.internal.watch;

import dev.confab.watch.Listener;

/** A listener of a framework or the agent. It reports the application's rejections itself, so its exceptions reject no key. */
@FunctionalInterface
public interface SelfReportingListener extends Listener {}
