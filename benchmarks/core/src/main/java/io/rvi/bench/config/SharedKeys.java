package io.rvi.bench.config;

import io.rvi.api.Flush;
import io.rvi.bench.plan.Cell;
import io.rvi.common.ProductParts;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which backends get a key that has no backend prefix. Such a key is meant for all compared
 * backends. It reaches those that declare it, and those whose product, such as Kafka, has a key of
 * that name. The keys that every backend has are {@link CommonSettings} instead.
 */
public final class SharedKeys {
  private final List<LogBackend> available;
  private final List<LogBackend> compared;

  /**
   * A key without a prefix, and its value.
   *
   * @param settled the backends that have their own value, and need neither this one nor a warning
   */
  public record Offer(String key, String text, Collection<String> settled) {}

  /**
   * The effect of one key.
   *
   * @param texts the value for each backend that takes it, in that backend's notation
   * @param warning names the compared backends that cannot follow, and the spelling that works
   */
  public record Reach(Map<String, String> texts, Optional<String> warning) {}

  /** Creates the lookup for a run of the {@code selected} backends. */
  public SharedKeys(Collection<LogBackend> available, Collection<String> selected) {
    this.available =
        available.stream()
            .sorted(Comparator.comparing(backend -> !selected.contains(backend.name())))
            .toList();
    this.compared = available.stream().filter(one -> selected.contains(one.name())).toList();
  }

  /**
   * Returns one setting for each key that backends declare, to look the key up and parse its value.
   * A selected backend's declaration is preferred. A free text that several backends declare, such
   * as the path of their server, cannot suit them all and is left out.
   */
  public List<Setting<?>> declared() {
    Map<String, List<Setting<?>>> byName = new LinkedHashMap<>();
    available.stream()
        .flatMap(backend -> backend.settings().stream())
        .filter(setting -> !setting.isPassThrough())
        .forEach(
            setting ->
                byName
                    .computeIfAbsent(KeyNames.fold(setting.key()), any -> new ArrayList<>())
                    .add(setting));
    CommonSettings.all().forEach(common -> byName.remove(KeyNames.fold(common.key())));
    return byName.values().stream()
        .filter(same -> same.size() == 1 || !same.get(0).type().equals(SettingType.TEXT))
        .filter(same -> same.stream().allMatch(one -> one.key().equals(same.get(0).key())))
        .<Setting<?>>map(same -> same.get(0))
        .toList();
  }

  /** Returns the setting that a backend declares for a key, or empty if it declares none. */
  public static Optional<Setting<?>> declared(LogBackend backend, String key) {
    return backend.settings().stream().filter(setting -> setting.key().equals(key)).findFirst();
  }

  /**
   * Returns a key that no backend declares under the name by which a compared backend takes it,
   * such as {@code producer.acks} for {@code acks}. A backend's prefix is kept.
   */
  public String spelling(String key) {
    for (LogBackend backend : compared) {
      String prefix = key.startsWith(backend.name() + ".") ? backend.name() + "." : "";
      String own = key.substring(prefix.length());
      if (backend instanceof ProductParts parts
          && passing(backend, own).isPresent()
          && !KeyHints.hasAdvice(key)) {
        String spelled = parts.spelling(own);
        if (!spelled.equals(own)) {
          return prefix + spelled;
        }
      }
    }
    return key;
  }

  /**
   * Returns a setting for a key that no backend declares, if a compared backend's product has it. A
   * key that an rvi key replaces is left to the error that names the replacement.
   */
  public Optional<Setting<?>> ofProducts(String key) {
    if (KeyHints.hasAdvice(key)) {
      return Optional.empty();
    }
    return compared.stream()
        .filter(backend -> nativeValue(backend, key, "").isPresent())
        .flatMap(backend -> passing(backend, key).stream())
        .findFirst();
  }

  /** Returns the installed backend that is not compared, but whose product has a key. */
  Optional<String> unselectedOwner(String key) {
    if (KeyHints.hasAdvice(key)) {
      return Optional.empty();
    }
    return available.stream()
        .filter(backend -> !compared.contains(backend) && passing(backend, key).isPresent())
        .filter(
            backend ->
                backend instanceof ProductParts parts
                    && nativeValue(backend, parts.spelling(key), "").isPresent())
        .map(LogBackend::name)
        .findFirst();
  }

  /**
   * Returns a value in the notation of a backend's product. The result is empty if the product has
   * no such key, or if it is not installed.
   */
  public static Optional<String> nativeValue(LogBackend backend, String key, String text) {
    try {
      return passing(backend, key).flatMap(any -> backend.nativeValue(key, text));
    } catch (SettingException notInstalled) {
      return Optional.empty();
    }
  }

  /** Lets a key with a backend prefix take rvi's units too, although it is passed through. */
  public static String withUnits(LogBackend backend, String key, String text) {
    return declared(backend, key).isEmpty() && text.matches("[\\d._]+ *\\p{L}+")
        ? nativeValue(backend, key, text).orElse(text)
        : text;
  }

  private static Optional<Setting<?>> passing(LogBackend backend, String key) {
    return backend.settings().stream().flatMap(one -> one.passing(key).stream()).findFirst();
  }

  /**
   * Gives values to the compared backends, and returns the effect of each by key. A backend that
   * declares a key gets the text as it is, and the caller must check it.
   *
   * @param others a backend's other settings, which its product must accept along with these
   */
  public Map<String, Reach> reach(
      Collection<Offer> offers,
      Collection<Flush> flushes,
      Function<String, Map<String, String>> others) {
    // A value that suits one of rvi's backends must not fail the run because a product rejects it.
    // The value of a key that only products have is checked later, and is then an error.
    Predicate<String> isOptional =
        key -> available.stream().anyMatch(one -> declared(one, key).isPresent());
    List<BackendShare> shares = new ArrayList<>();
    for (LogBackend backend : compared) {
      BackendShare share = new BackendShare(backend, flushes, others.apply(backend.name()));
      Map<String, String> optional = new LinkedHashMap<>();
      for (Offer offer : offers) {
        String key = offer.key();
        if (offer.settled().contains(backend.name())) {
          continue;
        }
        if (declared(backend, key).isPresent()) {
          share.take(key, offer.text());
          continue;
        }
        try {
          passing(backend, key)
              .flatMap(any -> backend.nativeValue(key, offer.text()))
              .ifPresent(
                  isOptional.test(key)
                      ? text -> optional.put(key, text)
                      : text -> share.take(key, text));
        } catch (SettingException e) {
          share.refuse(key, e);
        }
      }
      share.takeIfAccepted(optional);
      shares.add(share);
    }
    Map<String, Reach> reaches = new LinkedHashMap<>();
    offers.forEach(offer -> reaches.put(offer.key(), reach(offer, shares)));
    return reaches;
  }

  private static Reach reach(Offer offer, List<BackendShare> shares) {
    String key = offer.key();
    Map<String, String> texts = new LinkedHashMap<>();
    List<String> lacking = new ArrayList<>();
    List<String> missed = new ArrayList<>();
    boolean changesSomething = false;
    for (BackendShare share : shares) {
      String name = share.name();
      Optional<String> text = share.text(key);
      Optional<String> complaint = share.complaint(key);
      if (text.isPresent()) {
        texts.put(name, text.get());
        changesSomething |= !share.isRedundant(key);
      } else if (complaint.isPresent()) {
        missed.add(name + " (" + complaint.get() + ")");
      } else if (!offer.settled().contains(name) && !key.equals(Cell.MIN_IN_SYNC)) {
        // Min ISR is part of a design's name, so a table shows which backends have it.
        lacking.add(name);
      }
    }
    // A key that changes no backend leaves the backends equal. A key such as raft.transport already
    // says whom it is meant for.
    boolean namesBackend = texts.keySet().stream().anyMatch(name -> key.startsWith(name + "."));
    if (!lacking.isEmpty() && changesSomething && !namesBackend) {
      missed.add(String.join(" or ", lacking) + " (no such key)");
    }
    return new Reach(texts, warning(key, texts.keySet(), missed));
  }

  private static Optional<String> warning(
      String key, Collection<String> reached, List<String> missed) {
    if (missed.isEmpty()) {
      return Optional.empty();
    }
    String spelling =
        reached.stream().map(name -> name + "." + key).collect(Collectors.joining(" and "));
    return Optional.of(
        (key + " does not reach " + String.join(" or ", missed))
            + (reached.isEmpty() ? "" : "; if you intend that, write " + spelling));
  }
}
