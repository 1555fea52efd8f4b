package io.rvi.bench.lab;

import tools.jackson.databind.json.JsonMapper;

/**
 * The JSON mapper for messages between the lab and its server processes. It is shared because each
 * mapper introspects every type again, which is a large part of a server's startup time.
 */
final class ServerJson {
  public static final JsonMapper MAPPER = JsonMapper.builder().build();

  private ServerJson() {}
}
