package solo;

import io.rvi.api.LogClient;
import io.rvi.spi.*;
import java.io.IOException;
import java.util.*;

/** A log on a single node, without replication. It is the least that rvi can measure. */
public final class SoloBackend implements LogBackend {
  @Override
  public String name() {
    return "solo";
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE);
  }

  @Override
  public Map<Feature, String> missingFeatures() {
    return Map.of(Feature.FLUSH_GROUP, "it never syncs", Feature.FLUSH_EACH, "it never syncs");
  }

  @Override
  public List<Setting<?>> settings() {
    return CommonSettings.all();
  }

  /** A run compares these with the other backends' values, and refuses hidden differences. */
  @Override
  public Map<ParityItem, String> effective(Settings settings) {
    Map<ParityItem, String> items = ParityItem.ofCommon(settings);
    items.put(ParityItem.RETRIES, "none");
    items.put(ParityItem.LEADER_PLACEMENT, "the preferred leaders, spread evenly over nodes");
    return items;
  }

  @Override
  public Map<String, String> derivedSettings(Settings settings, int nodes) {
    if (nodes > 1) {
      throw new SettingException("replicas", "solo has only one node; set replicas=1");
    }
    return Map.of();
  }

  @Override
  public Set<Service> services() {
    return Set.of();
  }

  @Override
  public LogNode startNode(NodeSpec spec) throws StartException {
    try {
      return new SoloNode(spec);
    } catch (IOException e) {
      String what = "cannot serve " + spec.dataDir() + " at " + spec.listen();
      throw new StartException(StartException.Kind.MACHINE, what + ": " + e, e);
    }
  }

  @Override
  public LogClient connect(ClientSpec spec) {
    return new SoloClient(spec);
  }
}
