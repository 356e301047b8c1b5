import type { FunctionComponent } from "preact";
import { AccessPage } from "../access/AccessPage";
import { LeasesPage } from "../access/LeasesPage";
import { ClusterPage } from "../cluster/ClusterPage";
import { HistoryPage } from "../history/HistoryPage";
import { KeysPage } from "../keys/KeysPage";
import { TimePage } from "../time/TimePage";
import type { IconName } from "../ui/Icon";
import { UndoPage } from "../undo/UndoPage";
import { TrafficPage } from "../usage/TrafficPage";
import { UsagePage } from "../usage/UsagePage";

export interface Page {
  path: string;
  title: string;
  icon: IconName;
  /** The key that opens it after "g". */
  letter: string;
  view: FunctionComponent;
}

export const PAGES: Page[] = [
  { path: "/", title: "Cluster", icon: "cluster", letter: "c", view: ClusterPage },
  { path: "/keys", title: "Keys", icon: "folder", letter: "k", view: KeysPage },
  { path: "/history", title: "History", icon: "history", letter: "h", view: HistoryPage },
  { path: "/time", title: "Time travel", icon: "clock", letter: "t", view: TimePage },
  { path: "/undo", title: "Undo", icon: "undo", letter: "u", view: UndoPage },
  { path: "/space", title: "Space", icon: "treemap", letter: "s", view: UsagePage },
  { path: "/traffic", title: "Traffic", icon: "pulse", letter: "r", view: TrafficPage },
  { path: "/leases", title: "Leases", icon: "hourglass", letter: "l", view: LeasesPage },
  { path: "/access", title: "Users and roles", icon: "user", letter: "a", view: AccessPage },
];
