// Makes this page a linked device, and ends a move once it is one.

import { computed, effect, signal, untracked } from "@preact/signals";
import { Refusal } from "../errors";
import { LINK_CODE, fragment, setFragment } from "../fragment";
import { t } from "../i18n";
import { goHome } from "../navigation";
import { call } from "../node";
import { preference, setPreference } from "../preferences";
import type { Move } from "../protocol";
import { enablePush } from "../push/subscription";
import { createForLinking, linkCodeOwner, phase } from "../session";
import { contacts, devices, hasPassphrase, move, push, refresh, role, status } from "../state";
import { confirm, showToast } from "../ui/overlays";

const OWNER_DIGITS = 4;

/** `new` if the profile is created for the linking, and `existing` if the user had an empty one. */
const intent = signal(preference("linking"));
/** True from the linking until the page is closed. */
export const isNewlyLinked = signal(false);

/** True while the screens of the linking replace all others. */
export const isLinking = computed(() => {
  const isMoving = move.value?.step === "linking";
  if (phase.value === "new") return isMoving || !!intent.value || LINK_CODE.test(fragment.value);
  return phase.value === "running" && (role.value === "linking" || (role.value === "main" && (isMoving || (!!intent.value && !!devices.value?.can_be_linked))));
});
export const isStopped = computed(() => !!move.value && move.value.step !== "linking");
/** True if the chats are shown, so that a link or a share can be followed. */
export const isInUse = computed(() => phase.value === "running" && !isLinking.value && !isStopped.value);

function setIntent(value: string | null): void {
  setPreference("linking", value);
  intent.value = value;
}

export function beginLinking(): void {
  setIntent(phase.value === "new" ? "new" : "existing");
}

export function createEmpty(name: string): Promise<void> {
  beginLinking();
  return createForLinking(name);
}

export async function link(code: string, name: string, withoutTor: boolean): Promise<void> {
  const owner = await linkCodeOwner(code);
  // The old profile is erased afterwards, which only its own computer may cause.
  if (move.value && !owner.startsWith(move.value.owner)) throw new Refusal(t("web-computer-other"));
  if (phase.value === "new") await createEmpty(name);
  await call("link_device", { code, name, without_tor: withoutTor });
  await refresh();
  setFragment("");
}

/** Gives up this attempt. A profile that was created for it goes too. */
export async function cancelLinking(): Promise<void> {
  const isDisposable = intent.value === "new" || move.value?.step === "linking";
  setFragment("");
  if (role.value === "linking" && (await call("cancel_device_link")).role === "linked") return;
  setIntent(null);
  if (phase.value === "new" || !isDisposable) return;
  setPreference("had_profile", null);
  await call("discard_profile");
}

export async function setMove(next: Move | null): Promise<void> {
  await call("set_move", { move: next });
  move.value = next;
}

export function beginMove(): Promise<void> {
  return setMove({ step: "stopped", owner: status.value!.identity.slice(0, OWNER_DIGITS), hadContacts: contacts.value.length > 0, hadPassphrase: hasPassphrase.value, push: push.value && { requests: push.value.requests } });
}

/** Deletes the new profile, and returns to the old one, which stays stopped. */
export function undoLinking(): Promise<void> {
  setFragment("");
  setIntent(null);
  return setMove({ ...move.value!, step: "saved" });
}

async function finishMove({ push: former }: Move): Promise<void> {
  // If the browser wants a tap for this, the chat list offers notifications.
  if (former && !push.value && Notification.permission === "granted") await enablePush(former.requests).catch(() => {});
  await setMove(null);
  confirm(t("web-computer-done"), [t("web-computer-done-means")], {}, [t("web-computer-key")]);
}

/** A code never touches a profile that has something in it. */
function takeCode(): void {
  if (devices.value?.can_be_linked) return beginLinking();
  setFragment("");
  // After the other effects of the start, one of which closes any sheet.
  queueMicrotask(() => confirm(t("devices-join"), [t("web-link-has-profile")], {}));
}

effect(() => {
  if (isInUse.value && LINK_CODE.test(fragment.value)) untracked(takeCode);
});

effect(() => {
  if (role.value !== "linked" || !intent.value) return;
  setIntent(null);
  isNewlyLinked.value = true;
  untracked(goHome);
});

const hasSynced = computed(() => role.value === "linked" && (!move.value?.hadContacts || contacts.value.length > 0));

effect(() => {
  const current = move.value;
  // The next start tries again.
  if (phase.value === "running" && hasSynced.value && current?.step === "linking") untracked(() => finishMove(current)).catch(() => showToast(t("web-store-failed")));
});
