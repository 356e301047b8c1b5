import type { Key, UndoPlan } from "../api/contract";
import type { UndoChoice } from "../api/routes";
import { Checkbox } from "../ui/Form";
import { count, plural } from "../ui/format";

interface Props {
  plan: UndoPlan;
  choice: UndoChoice;
  onChange: (choice: UndoChoice) => void;
}

const linesOf = (text?: string) => (text ? text.split("\n") : []);

function toggled(text: string | undefined, line: string): string {
  const lines = linesOf(text);
  return (lines.includes(line) ? lines.filter((one) => one !== line) : [...lines, line]).join("\n");
}

/** The groups of keys that a plan can take in or leave out. */
export function Choices({ plan, choice, onChange }: Props) {
  const { existing, recreated, held, leased, kinds, overwrites, racesControllers } = plan.choices;
  const option = (name: "withHeld" | "withLeased" | "replaceRecreated" | "whileControllersRun", text: string) => (
    <Checkbox look="toolbar" checked={choice[name] ?? false} onChange={(on) => onChange({ ...choice, [name]: on })}>
      {text}
    </Checkbox>
  );
  return (
    <>
      {existing > 0 && (
        <Checkbox
          look="toolbar"
          checked={choice.overwrite ?? overwrites}
          onChange={(on) => onChange({ ...choice, overwrite: on, onlyMissing: !on })}
        >
          Also overwrite {plural(existing, "key")} whose value is different now
        </Checkbox>
      )}
      {recreated > 0 &&
        !choice.onlyMissing &&
        option(
          "replaceRecreated",
          `Also replace ${plural(recreated, "object")} made anew, which can erase the volumes of claims`,
        )}
      {leased > 0 &&
        option("withLeased", `Also write ${plural(leased, "key")} that had a lease, whose holder may be gone`)}
      {held > 0 &&
        option(
          "withHeld",
          `Also change ${plural(held, "key")} on a living lease, which may take a lock from its holder`,
        )}
      {racesControllers &&
        option("whileControllersRun", "Write while kube-controller-manager runs, which may delete objects again")}
      {Object.keys(kinds).length > 1 && (
        <details class="folded">
          <summary>Choose among {plural(Object.keys(kinds).length, "kind")}</summary>
          <div class="toolbar">
            {Object.entries(kinds).map(([kind, keys]) => (
              <Checkbox
                key={kind}
                checked={!linesOf(choice.withoutKinds).includes(kind)}
                onChange={() => onChange({ ...choice, withoutKinds: toggled(choice.withoutKinds, kind) })}
              >
                {kind} <span class="muted">{count(keys)}</span>
              </Checkbox>
            ))}
          </div>
        </details>
      )}
    </>
  );
}

/** A key that is left out with its group cannot be taken in alone. */
export function KeyChoice({ name, plan, choice, onChange }: Props & { name: Key }) {
  const unticked = linesOf(choice.withoutKeys).includes(name);
  const omitted = plan.choices.omittedKeys.some(({ key }) => key === name);
  return (
    <input
      type="checkbox"
      aria-label={`Include ${name}`}
      checked={!unticked && !omitted}
      disabled={omitted && !unticked}
      onChange={() => onChange({ ...choice, withoutKeys: toggled(choice.withoutKeys, name) })}
    />
  );
}
