import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { About } from "../api/contract";
import { moment } from "./router";

/** How the console was started, and whether its store serves Kubernetes. */
type Setting = About & { kubernetes: boolean };

export const AboutContext = createContext<Setting | null>(null);

export function useAbout(): Setting {
  const about = useContext(AboutContext);
  if (!about) throw new Error("a page is rendered outside the application");
  return about;
}

/** Whether the view shows the present of a running cluster, which changes. */
export function useLive(): boolean {
  return useAbout().source !== "snapshot" && moment() === undefined;
}
