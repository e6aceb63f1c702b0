// Sheets and toasts, which appear above any screen.

import { computed, effect, signal } from "@preact/signals";
import { type IconNode, X } from "lucide";
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { describe } from "../errors";
import { t } from "../i18n";
import { currentChat, onBack, route } from "../navigation";
import { onEvent } from "../node";
import { phase } from "../session";
import { refresh } from "../state";
import { IconButton } from "./icon";
import { Details, Facts } from "./layout";

const TOAST_MS = 6000;
/** Keeps a long toast until a slow reader has finished it. */
const TOAST_MS_PER_CHARACTER = 80;

const sheet = signal<{ label: string; content: ComponentChildren; kind: string } | undefined>(undefined);
const toast = signal<{ text: string; chat: string | undefined } | undefined>(undefined);

export const hasSheet = computed(() => !!sheet.value);

export function openSheet(label: string, content: ComponentChildren, kind: "sheet" | "viewer" = "sheet"): void {
  sheet.value = { label, content, kind };
}

export function closeSheet(): void {
  sheet.value = undefined;
}

/** A sheet's heading, with the button that closes it. */
export function SheetTitle({ children }: { children: ComponentChildren }): JSX.Element {
  return <div class="switch"><h2>{children}</h2><IconButton shape={X} label={t("close")} onClick={closeSheet} /></div>;
}

/** A toast belongs to its chat, and is never shown above another. */
export function showToast(text: string, chat = currentChat()): void {
  toast.value = { text, chat };
}

/** Closes any sheet and runs a user's action. Its failure is shown. Resolves with its success. */
export async function act(action: () => Promise<unknown>): Promise<boolean> {
  const chat = currentChat();
  closeSheet();
  try {
    await action();
    await refresh();
    return true;
  } catch (error) {
    showToast(describe(error), chat);
    return false;
  }
}

/** Asks before an action that cannot be undone, or that has a risk, in at most three `lines`. The `details` open on request. */
export function confirm(title: string, lines: (string | [IconNode, string])[], choices: Record<string, () => Promise<unknown>>, details: string[] = []): void {
  const buttons = Object.entries(choices).map(([label, action]) => <button key={label} type="button" class="button danger" onClick={() => act(action)}>{label}</button>);
  const cancel = <button type="button" class="button" autofocus onClick={closeSheet}>{t(buttons.length > 0 ? "cancel" : "close")}</button>;
  openSheet(
    title,
    <div class="stack">
      <h2>{title}</h2>
      {lines.length > 0 && <Facts lines={lines} />}
      {details.length > 0 && <Details>{details.map((text) => <p key={text}>{text}</p>)}</Details>}
      {buttons.length === 1 ? <div class="pair">{cancel}{buttons}</div> : <>{buttons}{cancel}</>}
    </div>,
  );
}

/** Copies text. The Clipboard API does not exist on plain http. */
export function copy(text: string): void {
  const fill = (event: ClipboardEvent): void => {
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
  };
  // Safari copies only if something is selected.
  const field = Object.assign(document.createElement("textarea"), { value: text, readOnly: true, className: "unseen" });
  const focused = document.activeElement as HTMLElement | null;
  (document.querySelector("dialog") ?? document.body).append(field);
  field.select();
  document.addEventListener("copy", fill);
  const isCopied = document.execCommand("copy");
  document.removeEventListener("copy", fill);
  field.remove();
  focused?.focus();
  closeSheet();
  showToast(t(isCopied ? "people-code-copied" : "error-unexpected"));
}

function Dialog({ label, kind, children }: { label: string; kind: string; children: ComponentChildren }): JSX.Element {
  const element = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const [dialog, opener] = [element.current, document.activeElement as HTMLElement | null];
    dialog?.showModal();
    return () => {
      dialog?.close();
      if (document.activeElement === document.body) opener?.focus({ preventScroll: true });
    };
  }, []);
  return (
    <dialog ref={element} class={kind} aria-label={label} onCancel={closeSheet} onClick={(event) => event.target === element.current && closeSheet()}>
      <div>{children}</div>
    </dialog>
  );
}

/** A toast that arrives while another chat is open waits until the user leaves that chat. */
function Toast(): JSX.Element {
  const [latest, open] = [toast.value, currentChat()];
  const shown = latest && (!latest.chat || !open || latest.chat === open) ? latest : undefined;
  useLayoutEffect(() => {
    if (!shown) return;
    const dismiss = (): unknown => toast.value === shown && (toast.value = undefined);
    const timer = setTimeout(dismiss, Math.max(TOAST_MS, shown.text.length * TOAST_MS_PER_CHARACTER));
    return () => void (clearTimeout(timer), dismiss());
  }, [shown]);
  return <div role="status">{shown && <p class="toast">{shown.text}</p>}</div>;
}

/** `children` are added to an open sheet. */
export function Overlays({ children }: { children: ComponentChildren }): JSX.Element {
  const shown = sheet.value;
  return (
    <>
      {shown && <Dialog key={shown.label} label={shown.label} kind={shown.kind}>{shown.content}{children}</Dialog>}
      <Toast />
    </>
  );
}

effect(() => void [route.value, phase.value, closeSheet()]);

onBack(() => {
  const wasOpen = sheet.value !== undefined;
  closeSheet();
  return wasOpen;
});

onEvent((event) => {
  if (event.event === "store" && event.state === "no_room_for_files") showToast(t("web-no-room"));
});
