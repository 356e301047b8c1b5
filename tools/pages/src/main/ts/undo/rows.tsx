import type { PlannedKey, UndoPlan } from "../api/contract";
import { Badge } from "../ui/Badge";

export const OMISSIONS: Record<NonNullable<PlannedKey["omission"]>, string> = {
  recreated: "made anew",
  unreadable: "unreadable",
  exists: "changed since",
  present: "changed since",
  otherDeletion: "another deletion",
  orphan: "owner made anew",
  held: "on a lease",
  leased: "had a lease",
  declined: "unticked",
};

const RISKS = { removed: 0, changed: 1, added: 2 };
const TONES = { removed: "bad", changed: "warn", added: "good" } as const;

/** A key that the user unticks keeps its place. */
const rank = ({ change, omission }: PlannedKey) => (omission && omission !== "declined" ? 3 : RISKS[change]);

/** A plan's deletions, overwrites and additions, and then what it leaves out. */
export function rowsOf({ keys, choices }: UndoPlan, added: string) {
  const verbs = { removed: "delete", changed: "overwrite", added };
  return [...keys, ...choices.omittedKeys]
    .sort((one, other) => rank(one) - rank(other) || (one.key < other.key ? -1 : 1))
    .map((row) => ({
      ...row,
      badge: row.omission ? (
        <Badge tone="plain">{OMISSIONS[row.omission]}</Badge>
      ) : (
        <Badge tone={TONES[row.change]}>{verbs[row.change]}</Badge>
      ),
    }));
}
