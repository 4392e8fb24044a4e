package dev.confab.packaged;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/** Passes connections on to a port of this machine, and writes each direction of each to a file. Runs until the JVM ends. */
final class RecordingRelay {

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int target;
    private final Path folder;

    RecordingRelay(int target, Path folder) throws IOException {
        this.target = target;
        this.folder = Files.createDirectories(folder);
        inBackground(() -> {
            while (!server.isClosed()) {
                Socket caller = server.accept();
                inBackground(() -> relay(caller));
            }
        });
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private void relay(Socket caller) throws IOException {
        try (caller;
                Socket called = new Socket(InetAddress.getLoopbackAddress(), target)) {
            inBackground(() -> copy(caller, called));
            copy(called, caller);
        }
    }

    private void copy(Socket from, Socket to) throws IOException {
        to.setTcpNoDelay(true);
        try (to;
                OutputStream record = Files.newOutputStream(Files.createTempFile(folder, "stream", ""))) {
            byte[] buffer = new byte[8192];
            for (int read; (read = from.getInputStream().read(buffer)) >= 0; ) {
                record.write(buffer, 0, read);
                to.getOutputStream().write(buffer, 0, read);
            }
        }
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void inBackground(Task task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (IOException closed) {
                // One end has gone, and the other sees its socket closed.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }
}
