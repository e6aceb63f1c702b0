// Translations, and the formats of times and sizes.

import { FluentBundle, FluentResource, type FluentVariable } from "@fluent/bundle";
import { signal } from "@preact/signals";
import { preference } from "./preferences";

export const LANGUAGES: Record<string, string> = {
  en: "English",
  de: "Deutsch",
  es: "Español",
  fa: "فارسی",
  ar: "العربية",
  ru: "Русский",
  zh: "中文",
  my: "မြန်မာ",
};
const RIGHT_TO_LEFT = new Set(["fa", "ar"]);
const DAY_MS = 86_400_000;

const bundle = signal(new FluentBundle("en"));
const formats = new Map<string, Intl.DateTimeFormat>();

/** Loads the chosen language, or else the first of the browser's that is translated. */
export async function loadLanguage(chosen: string | null = preference("language")): Promise<void> {
  const wanted = [...(chosen ? [chosen] : []), ...navigator.languages];
  const locale = wanted.find((tag) => Object.hasOwn(LANGUAGES, tag.split("-")[0]!)) ?? "en";
  const code = locale.split("-")[0]!;
  const response = await fetch(LOCALE_FILES[code]!);
  if (!response.ok) throw new Error(`status ${response.status}`);
  // A browser may report a tag that it does not accept itself, such as "en-US@posix".
  const loaded = new FluentBundle(/^[a-z]+-[A-Z]{2}$/.test(locale) ? locale : code);
  loaded.addResource(new FluentResource(await response.text()));
  Object.assign(document.documentElement, { lang: code, dir: RIGHT_TO_LEFT.has(code) ? "rtl" : "ltr" });
  formats.clear();
  bundle.value = loaded;
}

/** Translates a message. `build.js` includes the messages whose ids appear as string literals. */
export function t(id: string, values?: Record<string, FluentVariable>): string {
  const pattern = bundle.value.getMessage(id)?.value;
  return pattern ? bundle.value.formatPattern(pattern, values, []) : id;
}

function format(at: number, options: Intl.DateTimeFormatOptions): string {
  const [key, { locales }] = [JSON.stringify(options), bundle.value];
  if (!formats.has(key)) formats.set(key, new Intl.DateTimeFormat(locales, options));
  // A sender chooses the time, and one beyond the range of dates would throw.
  return formats.get(key)!.format(Math.min(at, 8.64e15));
}

export function formatTime(at: number): string {
  return format(at, { timeStyle: "short" });
}

function daysAgo(at: number): number {
  return Math.round((new Date().setHours(0, 0, 0, 0) - new Date(at).setHours(0, 0, 0, 0)) / DAY_MS);
}

export function formatDay(at: number): string {
  const days = daysAgo(at);
  return days === 0 ? t("today") : days === 1 ? t("yesterday") : format(at, { dateStyle: "medium" });
}

/** The day without its year. */
export function formatDate(at: number): string {
  return format(at, { day: "numeric", month: "short" });
}

/** The time for today, and the day otherwise. */
export function formatRecent(at: number): string {
  return daysAgo(at) === 0 ? formatTime(at) : formatDay(at);
}

export function formatNumber(value: number): string {
  return value.toLocaleString(bundle.value.locales, { maximumFractionDigits: 1 });
}

export function formatSize(bytes: number): string {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `\u2066${formatNumber(bytes / 1024 ** power)} ${["B", "KiB", "MiB", "GiB"][power]}\u2069`;
}

export function formatDuration(seconds: number): string {
  const units = [[604_800, "chat-weeks"], [86_400, "chat-days"], [3600, "chat-hours"], [60, "chat-minutes"]] as const;
  const [length, id] = units.find(([unit]) => seconds % unit === 0) ?? [1, "chat-seconds"];
  return t(id, { count: seconds / length });
}
