package io.rvi.bench.attach;

import org.apache.kafka.common.security.plain.PlainLoginModule;

/** A login module that rvi finds only through a target's {@code classPath}. */
public final class PlugInLogin extends PlainLoginModule {}
