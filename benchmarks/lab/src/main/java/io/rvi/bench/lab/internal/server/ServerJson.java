package io.rvi.bench.lab.internal.server;

import tools.jackson.databind.json.JsonMapper;

/**
 * JSON between the lab and its server processes. One mapper for all of it, as each one examines
 * every type anew, and that is a good part of a server's start.
 */
public final class ServerJson {
  public static final JsonMapper MAPPER = JsonMapper.builder().build();

  private ServerJson() {}
}
