import type { FunctionComponent } from "preact";
import { AccessPage } from "../access/AccessPage";
import { LeasesPage } from "../access/LeasesPage";
import { ClusterPage } from "../cluster/ClusterPage";
import { HistoryPage } from "../history/HistoryPage";
import { KeysPage } from "../keys/KeysPage";
import { KubernetesPage } from "../kubernetes/KubernetesPage";
import type { IconName } from "../ui/Icon";
import { UndoPage } from "../undo/UndoPage";
import { TrafficPage } from "../usage/TrafficPage";
import { UsagePage } from "../usage/UsagePage";
import { useAbout } from "./about";

export interface Page {
  path: string;
  title: string;
  icon: IconName;
  /** The key that opens it after "g". */
  letter: string;
  view: FunctionComponent;
  /** The page that stands for this one in the sidebar. */
  partOf?: string;
}

export const PAGES: Page[] = [
  { path: "/", title: "Cluster", icon: "cluster", letter: "c", view: ClusterPage },
  { path: "/kubernetes", title: "Kubernetes", icon: "box", letter: "o", view: KubernetesPage },
  { path: "/keys", title: "Keys", icon: "folder", letter: "k", view: KeysPage },
  { path: "/history", title: "History", icon: "history", letter: "h", view: HistoryPage },
  { path: "/time", title: "Compare", icon: "clock", letter: "t", view: HistoryPage, partOf: "/history" },
  { path: "/undo", title: "Undo", icon: "undo", letter: "u", view: UndoPage, partOf: "/history" },
  { path: "/space", title: "Space", icon: "treemap", letter: "s", view: UsagePage },
  { path: "/traffic", title: "Traffic", icon: "pulse", letter: "r", view: TrafficPage },
  { path: "/leases", title: "Leases", icon: "hourglass", letter: "l", view: LeasesPage },
  { path: "/access", title: "Users and roles", icon: "user", letter: "a", view: AccessPage },
];

/** The pages that suit the store. */
export function usePages(): Page[] {
  const { kubernetes } = useAbout();
  return PAGES.filter(({ path }) => kubernetes || path !== "/kubernetes");
}
