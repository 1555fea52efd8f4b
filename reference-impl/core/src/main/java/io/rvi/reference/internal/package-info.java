/** What the adapters of Kafka, etcd and ZooKeeper share. None of it is API. */
@NullMarked
package io.rvi.reference.internal;

import org.jspecify.annotations.NullMarked;
