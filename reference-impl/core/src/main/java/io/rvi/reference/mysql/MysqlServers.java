package io.rvi.reference.mysql;

import io.rvi.api.Flush;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Program;
import io.rvi.spi.server.ServerBackend;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerLaunch;
import io.rvi.spi.server.ServerSite;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;

/** The files and command lines of one MySQL server. */
final class MysqlServers {
  /**
   * The SQL script that initializes each server. It runs with binary logging off, so that all
   * servers start with the same state.
   *
   * <p>Any local user can log in as rvi. That account therefore cannot access files, and can set
   * only one variable, through the procedure {@code forming}. The procedure uses a prepared
   * statement because the variable does not exist yet during initialization.
   */
  private static final String SCHEMA =
      """
      SET sql_log_bin = 0;
      CREATE DATABASE rvi;
      CREATE TABLE rvi.kv (k VARBINARY(255) PRIMARY KEY, version BIGINT NOT NULL, v LONGBLOB NOT NULL);
      DELIMITER $$
      CREATE DEFINER = root@localhost PROCEDURE rvi.put(
        k1 VARBINARY(255), expected BIGINT, v1 LONGBLOB, k2 VARBINARY(255), v2 LONGBLOB)
      BEGIN
        DECLARE done INT;
        START TRANSACTION;
        IF expected = 0 THEN INSERT IGNORE INTO kv VALUES (k1, 1, v1);
        ELSE UPDATE kv SET version = expected + 1, v = v1 WHERE k = k1 AND version = expected;
        END IF;
        SET done = ROW_COUNT();
        IF done = 1 AND k2 IS NOT NULL THEN INSERT INTO kv VALUES (k2, 1, v2); END IF;
        COMMIT;
        SELECT done;
      END$$
      CREATE DEFINER = root@localhost PROCEDURE rvi.forming(flag BOOL)
      BEGIN
        SET @text = CONCAT('SET GLOBAL group_replication_bootstrap_group = ', flag <> 0);
        PREPARE late FROM @text;
        EXECUTE late;
      END$$
      DELIMITER ;
      CREATE USER rvi;
      GRANT SELECT, EXECUTE ON rvi.* TO rvi;
      GRANT SELECT ON performance_schema.* TO rvi;
      GRANT REPLICATION SLAVE, CONNECTION_ADMIN, GROUP_REPLICATION_ADMIN, GROUP_REPLICATION_STREAM ON *.* TO rvi;
      ALTER USER root@localhost ACCOUNT LOCK;
      """;

  /**
   * The template of my.cnf. It selects the MYSQL communication stack, which uses the SQL port,
   * because the XCOM stack would listen on every address. The Group Replication plugin is not
   * loaded during initialization, so its options need the "loose" prefix.
   */
  private static final String CONFIGURATION =
      """
      [mysqld]
      server-id=%s
      bind-address=%s
      report-host=%2$s
      port=%s
      socket=
      mysqlx=OFF
      skip-name-resolve
      secure-file-priv=NULL
      max-connections=2000
      max-allowed-packet=64M
      gtid-mode=ON
      enforce-gtid-consistency=ON
      log-bin=binlog
      relay-log=relay
      sync-binlog=0
      sync-relay-log=0
      innodb-flush-log-at-trx-commit=2
      innodb-flush-method=nosync
      innodb-doublewrite=OFF
      innodb-use-native-aio=OFF
      plugin-load-add=group_replication.so
      loose-group-replication-group-name=%s
      loose-group-replication-local-address=%2$s:%3$s
      loose-group-replication-group-seeds=%s
      loose-group-replication-communication-stack=MYSQL
      loose-group-replication-single-primary-mode=ON
      loose-group-replication-paxos-single-leader=ON
      loose-group-replication-consistency=BEFORE_ON_PRIMARY_FAILOVER
      loose-group-replication-member-expel-timeout=0
      loose-group-replication-start-on-boot=OFF
      loose-group-replication-autorejoin-tries=0
      loose-group-replication-exit-state-action=READ_ONLY
      loose-group-replication-compression-threshold=0
      loose-group-replication-message-cache-size=128M
      loose-group-replication-unreachable-majority-timeout=1
      loose-group-replication-recovery-reconnect-interval=1
      loose-group-replication-recovery-get-public-key=ON
      """;

  private MysqlServers() {}

  static ServerLaunch launch(Path executable, ServerSite site) throws StartException {
    Endpoint self = site.listen(site.self(), ServerBackend.CLIENT_PORT);
    InetSocketAddress address = new InetSocketAddress(self.host(), self.port());
    if (address.isUnresolved() || !address.getAddress().isLoopbackAddress()) {
      throw refusal("its servers bind loopback only; use topology=processes");
    }
    if (site.settings().get(CommonSettings.FLUSH) != Flush.NONE) {
      throw refusal("its Paxos acceptors keep their state only in memory; set flush to none");
    }
    StringJoiner seeds = new StringJoiner(",");
    for (ServerId server : site.servers(ServerId.Role.NODE)) {
      seeds.add(site.listen(server, ServerBackend.CLIENT_PORT).toString());
    }
    UUID group = UUID.nameUUIDFromBytes(site.cluster().getBytes(StandardCharsets.UTF_8));
    Path file = site.configFile("my.cnf");
    Path schema = site.configFile("schema.sql");
    String text =
        CONFIGURATION.formatted(site.self().number(), self.host(), self.port(), group, seeds);
    return new ServerLaunch(
        Map.of(file, text, schema, SCHEMA),
        Optional.of(program(executable, site, "--initialize-insecure", "--init-file=" + schema)),
        // A server that is outside the group must not accept a write.
        program(executable, site, "--super-read-only", "--pid-file=mysqld.pid"),
        self);
  }

  private static Program program(Path executable, ServerSite site, String first, String second) {
    // mysqld requires --user when run as root, and only warns about the option otherwise.
    return new Program.Native(
        executable,
        List.of(
            "--defaults-file=" + site.configFile("my.cnf"),
            "--user=root",
            "--datadir=" + site.dataDir(),
            "--tmpdir=" + site.configFile("my.cnf").getParent(),
            first,
            second));
  }

  private static StartException refusal(String why) {
    return new StartException(StartException.Kind.CONFIGURATION, "backend mysql: " + why, null);
  }
}
