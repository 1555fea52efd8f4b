package io.rvi.bench.remote;

import io.rvi.bench.os.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the user's kubectl against one fixed cluster and namespace. It never uses kubectl's current
 * context, which may point to a production cluster and may change during a run. Its methods throw
 * {@link IllegalArgumentException} with a cause and a remedy.
 *
 * @param context the kubectl context, or empty to use the cluster and service account of the pod
 *     that rvi runs in
 */
public record Kubectl(String context, String namespace) {
  /** Where Kubernetes mounts a pod's credentials. */
  public static final Path SERVICE_ACCOUNT =
      Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

  /**
   * Validates the namespace, because kubectl would replace an empty one with the context's default
   * namespace.
   */
  public Kubectl {
    if (!namespace.matches("[a-z0-9]([-a-z0-9]*[a-z0-9])?")) {
      throw new IllegalArgumentException(
          "\"" + namespace + "\" is not the name of a namespace; check kubeNamespace");
    }
  }

  /**
   * Creates an instance for the given context and namespace. If rvi runs in a pod, an empty context
   * selects that pod's service account. The namespace may then be empty too, which selects that
   * pod's namespace.
   */
  public static Kubectl of(String context, String namespace, Path serviceAccount) {
    Path own = serviceAccount.resolve("namespace");
    if (context.isEmpty() ? !Files.isReadable(own) : namespace.isEmpty()) {
      throw new IllegalArgumentException(
          "topology kubernetes needs both kubeContext and kubeNamespace, unless rvi runs in a pod"
              + " and uses its service account; \"kubectl config get-contexts\" lists yours");
    }
    try {
      return new Kubectl(context, namespace.isEmpty() ? Files.readString(own).strip() : namespace);
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + own + "; set kubeNamespace", e);
    }
  }

  /**
   * Builds a kubectl command line. It uses the form {@code --option=value}, so that no value is
   * parsed as an option.
   */
  public List<String> command(String... arguments) {
    List<String> line = new ArrayList<>(List.of("kubectl"));
    // With an empty kubeconfig, kubectl falls back to the pod's service account. Passing
    // --request-timeout would disable that fallback.
    line.add(context.isEmpty() ? "--kubeconfig=/dev/null" : "--context=" + context);
    line.add("--namespace=" + namespace);
    line.addAll(List.of(arguments));
    return line;
  }

  /** Runs {@code kubectl get}. Returns a missing JSON node if kubectl prints nothing. */
  JsonNode get(String subject, String... arguments) {
    List<String> line = command("get", "--output=json");
    line.addAll(List.of(arguments));
    try {
      return JsonMapper.shared().readTree(ask(line, run -> run.output(subject)));
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "kubectl did not print JSON for " + subject + "; check the kubectl on your PATH", e);
    }
  }

  /**
   * Whether the API server explicitly denies an action. Returns false if the server does not
   * respond.
   */
  boolean denies(String verb, String resource, String... options) {
    List<String> line = command("auth", "can-i", verb, resource);
    line.addAll(List.of(options));
    // The documented answers are "yes" and "no", optionally followed by a reason.
    return ask(line, run -> run.outputOfAnyExit("a permission")).startsWith("no");
  }

  private static String ask(List<String> line, Answer answer) {
    try (ToolRun run = new ToolRun(new ProcessBuilder(line))) {
      return answer.of(run);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot run kubectl (" + e.getMessage() + "); install it on your PATH", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalArgumentException("interrupted while waiting for kubectl", e);
    }
  }

  private interface Answer {
    String of(ToolRun run) throws InterruptedException;
  }
}
