// Settings of this browser that are needed before the profile is unlocked.

export const PREFERENCES = ["language", "gateway", "backup_reminder", "had_profile", "push_offered", "install_offered", "lock_minutes", "lock_on_leaving", "erase_armed", "linking", "erasing"] as const;

type Key = (typeof PREFERENCES)[number];
type TabKey = "take_over" | "fragment" | "freed_files" | "lock_discarded";
type Area = "localStorage" | "sessionStorage";

/** Returns null if the value is not set, or if the browser denies access. */
function read(area: Area, key: string): string | null {
  try {
    return window[area].getItem(`tortalk.${key}`);
  } catch {
    return null;
  }
}

function write(area: Area, key: string, value: string | null): void {
  try {
    if (value === null) window[area].removeItem(`tortalk.${key}`);
    else window[area].setItem(`tortalk.${key}`, value);
  } catch {
    // The choice then lasts until the page is closed.
  }
}

export const preference = (key: Key): string | null => read("localStorage", key);
export const setPreference = (key: Key, value: string | null): void => write("localStorage", key, value);
/** These last as long as the tab. */
export const tabValue = (key: TabKey): string | null => read("sessionStorage", key);
export const setTabValue = (key: TabKey, value: string | null): void => write("sessionStorage", key, value);
