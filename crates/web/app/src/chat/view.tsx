// Fetches the engine's view of a chat or a stranger, and draws its notices.

import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { formatDate, formatDuration, formatSize, t } from "../i18n";
import { type Route, go } from "../navigation";
import { call, coalesced, onEvent } from "../node";
import { groups } from "../state";
import { Warning } from "../ui/layout";
import { act } from "../ui/overlays";
import type { ChatAction, ChatView, Notice, Text } from "../views";

const RETRY_MS = 2000;

export function words({ id, args }: Text): string {
  return t(id, { ...args, time: formatDuration(Number(args.time ?? 0)), limit: formatSize(Number(args.limit ?? 0)), date: formatDate(Number(args.date ?? 0)) });
}

/** Stands in for a view that cannot be loaded, so that no warning is missing unnoticed. */
function failed(identity: string): ChatView {
  const notice: Notice = { severity: "danger", text: { id: "view-failed", args: {} }, details: [], actions: [] };
  return { identity, status: { severity: "neutral", text: { id: "", args: {} } }, notices: [notice], valid_until: Date.now() + RETRY_MS };
}

/** Returns the current view, once it has arrived. */
export function useView(who: string): ChatView | undefined {
  const view = useSignal<ChatView | undefined>(undefined);
  useEffect(() => {
    let timer: number | undefined;
    let isOpen = true;
    const load = coalesced(async () => {
      if (!isOpen) return;
      view.value = await call("chat_view", { who }).catch(() => failed(who));
      clearTimeout(timer);
      if (view.value.valid_until) timer = setTimeout(load, view.value.valid_until - Date.now());
    });
    void load();
    // A `store` event means that the engine has restarted.
    const stop = onEvent(({ event }) => (event === "views_changed" || event === "store") && void load());
    return () => {
      isOpen = false;
      stop();
    };
  }, [who, view]);
  return view.value;
}

export function Notices({ view }: { view?: ChatView }): JSX.Element | null {
  if (!view?.notices.length) return null;
  return <div class="notices">{view.notices.map((notice) => <Bar key={JSON.stringify(notice.text)} who={view.identity} notice={notice} />)}</div>;
}

export function Bar({ who, notice: { id, severity, text, details, actions } }: { who: string; notice: Notice }): JSX.Element {
  const isOpen = useSignal(severity === "danger");
  const routes: Partial<Record<ChatAction, Route>> = {
    verify: { screen: "verify", who },
    block: { screen: "contact", who },
    exchange_invites: { screen: "add" },
    add_relay: { screen: "relays" },
    show_relays: { screen: "relays" },
    change_visibility: { screen: "settings" },
    carry_for_everyone: { screen: "settings" },
    show_group: { screen: "contact", who },
    open_successor: { screen: "chat", who: groups.value.get(who)?.continued_in ?? who },
  };
  return (
    <Warning severity={severity}>
      {[text, ...(isOpen.value ? details : [])].map((line) => <p key={line.id}>{words(line)}</p>)}
      {actions.map(({ action, label }) => routes[action] && <button key={action} type="button" class="link" onClick={() => go(routes[action]!)}>{words(label)}</button>)}
      {id && <button type="button" class="link" onClick={() => act(() => call("dismiss_notice", { who, notice: id }))}>{t("close")}</button>}
      {details.length > 0 && !isOpen.value && <button type="button" class="link" onClick={() => (isOpen.value = true)}>{t("side-safety-details")}</button>}
    </Warning>
  );
}
