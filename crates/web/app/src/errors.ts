// Turns a failure into a sentence in the user's language.

import { t } from "./i18n";
import { RequestError } from "./node";

const MESSAGES: Record<string, string> = {
  backup_damaged: "backup-damaged",
  backup_failed: "backup-failed",
  backup_foreign: "backup-not-one",
  backup_newer: "backup-newer",
  backup_passphrase: "backup-wrong-passphrase",
  backup_truncated: "backup-truncated",
  location_remains: "files-error-location",
  bad_address: "people-invite-typo",
  bad_code: "settings-recovery-wrong",
  bad_emoji: "web-one-emoji",
  bad_name: "error-name",
  blocked: "error-blocked",
  file_too_large: "files-error-too-large",
  no_file: "files-error-no-file",
  no_room_for_files: "web-no-room",
  no_such_message: "error-no-message",
  no_such_request: "people-request-gone",
  not_a_contact: "error-not-a-contact",
  not_allowed: "error-not-allowed",
  recovery_itself: "error-recovery-itself",
  recovery_taken: "error-recovery-taken",
  store_failed: "web-store-failed",
  text_empty: "error-text-empty",
  text_too_long: "error-text-too-long",
  timer_changed: "files-error-timer",
  unsupported: "error-unsupported",
  wrong_passphrase: "people-lock-wrong",
  yourself: "people-add-found-mine",
};

/** A failure whose message is already translated. */
export class Refusal extends Error {}

export function describe(error: unknown): string {
  if (error instanceof Refusal) return error.message;
  const id = error instanceof RequestError ? MESSAGES[error.kind] : undefined;
  const detail = error instanceof Error ? error.message : String(error);
  const isAboutGroup = error instanceof RequestError && error.kind === "group_refused";
  return id ? t(id) : t("error-with-detail", { summary: t(isAboutGroup ? "view-group-refused" : "error-unexpected"), detail });
}
