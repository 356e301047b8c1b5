import type { Key } from "../api/contract";

/** What to put back for a deleted key. A namespace's own key would bring it back empty. */
export function lostWith(key: Key, kubernetesPrefix: Key): { key: Key } | { namespace: string } {
  const namespaces = `${kubernetesPrefix}namespaces/`;
  return key.startsWith(namespaces) ? { namespace: key.slice(namespaces.length) } : { key };
}
