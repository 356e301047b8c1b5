import { useAbout } from "../app/about";
import { changed, go, param } from "../app/router";
import { Button } from "../ui/Button";

/** Whether the address asks for the fields in which Kubernetes notes who wrote what. */
export function showsManagedFields(): boolean {
  return param("managedFields") !== undefined;
}

export function ManagedFieldsButton() {
  const shown = showsManagedFields();
  return (
    <Button pressed={shown} onClick={() => go(changed({ managedFields: shown ? null : 1 }), "replace")}>
      Managed fields
    </Button>
  );
}

/** That a secret is revealed never enters the address, so no link and no reload shows it. */
export function RevealButton({ revealed, onChange }: { revealed: boolean; onChange: (revealed: boolean) => void }) {
  if (!useAbout().reveals) return null;
  return (
    <Button icon={revealed ? "lock" : "eye"} onClick={() => onChange(!revealed)}>
      {revealed ? "Mask secrets" : "Reveal secrets"}
    </Button>
  );
}
