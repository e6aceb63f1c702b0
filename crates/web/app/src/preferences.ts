// Settings of this browser that are needed before the profile is unlocked.

type Key = "language" | "gateway" | "backup_reminder";

/** Returns null if the value is not set, or if the browser denies access. */
export function preference(key: Key): string | null {
  try {
    return localStorage.getItem(`tortalk.${key}`);
  } catch {
    return null;
  }
}

export function setPreference(key: Key, value: string | null): void {
  try {
    if (value === null) localStorage.removeItem(`tortalk.${key}`);
    else localStorage.setItem(`tortalk.${key}`, value);
  } catch {
    // The choice then lasts until the page is closed.
  }
}
