package io.rvi.isr.node;

import io.rvi.isr.log.LogSettings;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.controller.ControllerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A node's resolved settings.
 *
 * @param sessionTimeout the ZooKeeper session timeout to request
 * @param startTimeout how long connecting to ZooKeeper and registering may take
 * @param requestDeadline how long a request may wait on this node before it times out
 * @param stallMax how long a disk operation may take before the node leaves the cluster
 * @param recordBytesMax the maximum payload size of a record
 * @param bootToken a file whose content changes when unflushed data may have been lost. If no file
 *     is configured, the kernel's boot id is used.
 */
public record NodeSettings(
    ReplicaConfig replica,
    ControllerConfig controller,
    LogSettings log,
    Duration sessionTimeout,
    Duration startTimeout,
    Duration requestDeadline,
    Duration stallMax,
    int recordBytesMax,
    Optional<Path> bootToken) {}
