package dev.confab.internal.watch;

import dev.confab.watch.Listener;

/** A listener of a framework or the agent, which reports what the application rejects by itself. If it throws, that rejects no key. */
@FunctionalInterface
public interface SelfReportingListener extends Listener {}
