import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.utils.CloseableUtils;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * FencedLatch ZOOKEEPER SESSION_TIMEOUT_MS NAME: once it has become the leader, it keeps logging two tokens.
 * Each line is what an application gets that stalls until then, between its election and reading its token.
 */
public class FencedLatch {
    public static void main(String[] arguments) throws Exception {
        Logger log = LoggerFactory.getLogger(FencedLatch.class);
        int timeout = Integer.parseInt(arguments[1]);
        CuratorFramework client = CuratorFrameworkFactory.newClient(
            arguments[0], timeout, timeout, new ExponentialBackoffRetry(1000, 10));
        LeaderLatch latch = new LeaderLatch(client, "/latch", arguments[2]);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            CloseableUtils.closeQuietly(latch);
            client.close();
        }));
        client.start();
        latch.start();
        log.info("has started");
        latch.await();
        while (true) {
            log.info("getOurPath={} getLastPathIsLeader={}", czxid(client, latch.getOurPath()),
                     czxid(client, latch.getLastPathIsLeader()));
            Thread.sleep(500);
        }
    }

    /** 0 if there is no such znode. */
    static long czxid(CuratorFramework client, String path) throws Exception {
        Stat stat = path == null ? null : client.checkExists().forPath(path);
        return stat == null ? 0 : stat.getCzxid();
    }
}
