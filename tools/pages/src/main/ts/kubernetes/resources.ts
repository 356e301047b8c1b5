import type { Kind } from "../api/contract";

/** The kinds whose keys have another name than kubectl's, as in the server's KubernetesKey. */
const RENAMED = new Map([
  ["minions", "nodes"],
  ["services/specs", "services"],
  ["services/endpoints", "endpoints"],
  ["controllers", "replicationcontrollers"],
  ["ingress", "ingresses"],
]);

/** Resources and whole API groups, the most used first. */
const SECTIONS = {
  Workloads: "pods deployments statefulsets daemonsets replicasets jobs cronjobs replicationcontrollers",
  Network: `services ingresses endpoints endpointslices networkpolicies ingressclasses ipaddresses servicecidrs
    gateway.networking.k8s.io`,
  Storage: `persistentvolumeclaims persistentvolumes storageclasses volumeattachments volumeattributesclasses
    csidrivers csinodes csistoragecapacities snapshot.storage.k8s.io`,
  Configuration: `configmaps secrets horizontalpodautoscalers poddisruptionbudgets resourcequotas limitranges
    priorityclasses runtimeclasses`,
  "The rest": "events nodes namespaces",
};

/** What kubectl calls the kind that a key names. */
export const resourceOf = (kind: string) => RENAMED.get(kind) ?? kind;

/** Whether a pod's status says that something has failed, and not that it is still on its way. */
export const isFailure = (status: string) =>
  /BackOff|Err|Fail|OOMKilled|Evicted|Invalid|CannotRun|Exceeded|OutOf|Unknown/.test(status);

export const nameOf = ({ resource, group }: Kind) => (group ? `${resource}.${group}` : resource);

/** The sections that have any of these kinds. The last one ends with those that none names. */
export function sectionsOf(kinds: Kind[]): { title: string; kinds: Kind[] }[] {
  const sections = Object.entries(SECTIONS).map(([title, names]) => ({
    title,
    kinds: names.split(/\s+/).flatMap((name) => kinds.filter(({ resource, group }) => name === (group || resource))),
  }));
  const named = new Set(sections.flatMap((section) => section.kinds));
  sections.at(-1)?.kinds.push(...kinds.filter((kind) => !named.has(kind)));
  return sections.filter((section) => section.kinds.length > 0);
}
