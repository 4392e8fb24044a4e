package dev.confab.benchmarks.spring;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Writes to the ZooKeeper at the address in its argument. Each line of its input is a path, a space and a value, and gets one answer. */
public final class ZooKeeperWriter {

    private static final int SESSION_MILLIS = 40_000;
    private static final int ANY_VERSION = -1;

    private ZooKeeperWriter() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        ZooKeeper client = new ZooKeeper(arguments[0], SESSION_MILLIS, event -> {});
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", 2);
            try {
                write(client, words[0], words[1].getBytes(StandardCharsets.UTF_8));
                System.out.println("= written");
            } catch (KeeperException e) {
                System.out.println("! " + e);
            }
        }
        client.close();
    }

    private static void write(ZooKeeper client, String path, byte[] value)
            throws KeeperException, InterruptedException {
        try {
            client.setData(path, value, ANY_VERSION);
        } catch (KeeperException.NoNodeException e) {
            client.create(path, value, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }
}
