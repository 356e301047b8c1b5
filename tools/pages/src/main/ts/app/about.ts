import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { About } from "../api/contract";
import { moment } from "./router";

export const AboutContext = createContext<About | null>(null);

export function useAbout(): About {
  const about = useContext(AboutContext);
  if (!about) throw new Error("a page is rendered outside the application");
  return about;
}

/** Whether the view shows the present of a running cluster, which changes. */
export function useLive(): boolean {
  return useAbout().source !== "snapshot" && moment() === undefined;
}
