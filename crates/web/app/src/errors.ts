// Turns a failure into a sentence in the user's language.

import { t } from "./i18n";
import { RequestError } from "./node";
import { ERROR_TEXTS } from "./texts";

/** The failures that only a page has, or that have another cause in a page. */
const MESSAGES: Record<string, string> = {
  backup_damaged: "backup-damaged",
  backup_failed: "backup-failed",
  backup_foreign: "backup-not-one",
  backup_newer: "backup-newer",
  backup_passphrase: "backup-wrong-passphrase",
  backup_truncated: "backup-truncated",
  bad_address: "people-invite-typo",
  bad_code: "settings-recovery-wrong",
  bad_emoji: "web-one-emoji",
  bad_link_code: "view-device-bad-code",
  no_room_for_files: "web-no-room",
  recovery_itself: "error-recovery-itself",
  recovery_taken: "error-recovery-taken",
  store_failed: "web-store-failed",
  wrong_passphrase: "people-lock-wrong",
};

/** A failure whose message is already translated. */
export class Refusal extends Error {}

export function describe(error: unknown): string {
  if (error instanceof Refusal) return error.message;
  const kind = error instanceof RequestError ? error.kind : "";
  if (MESSAGES[kind]) return t(MESSAGES[kind]);
  const [id, needsDetail] = ERROR_TEXTS[kind] ?? ["error-unexpected", true];
  return needsDetail ? t("error-with-detail", { summary: t(id), detail: error instanceof Error ? error.message : String(error) }) : t(id);
}
