import { useLayoutEffect, useState } from "preact/hooks";
import { IconButton } from "../ui/Button";

const THEME = "theme";

/** The theme follows the system until the user picks the other one, and again when they switch back. */
export function ThemeButton() {
  const [picked, setPicked] = useState(localStorage.getItem(THEME));
  const system = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  const other = (picked ?? system) === "dark" ? "light" : "dark";
  useLayoutEffect(() => {
    document.documentElement.style.colorScheme = picked ?? "";
    if (picked) localStorage.setItem(THEME, picked);
    else localStorage.removeItem(THEME);
  }, [picked]);
  return (
    <IconButton
      icon={other === "dark" ? "moon" : "sun"}
      label={`Use the ${other} theme`}
      onClick={() => setPicked(other === system ? null : other)}
    />
  );
}
