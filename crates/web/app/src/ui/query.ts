// Keeps the result of a request current while a component shows it.

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { coalesced } from "../coalesced";
import { call, onEvent } from "../node";
import { act } from "./overlays";

/** Runs `read` at first, after every event, and when `key` changes. */
export function useQuery<Result>(read: () => Promise<Result>, key?: unknown): Result | undefined {
  const result = useSignal<Result | undefined>(undefined);
  useEffect(() => {
    const load = coalesced(async () => void (result.value = await read()));
    void load();
    return onEvent(() => void load());
  }, [key]);
  return result.value;
}

/** Returns the settings by key, and the function that changes one. */
export function useSettings(): [Record<string, unknown>, (key: string, value: unknown) => void] {
  const revision = useSignal(0);
  const values = useQuery(() => call("setting_values"), revision.value)?.values ?? {};
  return [values, (key, value) => void act(() => call("set", { key, value }).then(() => (revision.value += 1)))];
}
