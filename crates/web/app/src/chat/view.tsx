// Fetches the engine's view of a chat or a stranger, and draws its notices.

import { useSignal } from "@preact/signals";
import { ClockAlert, CloudOff, type IconNode, Info, TriangleAlert, WifiOff, X } from "lucide";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { coalesced } from "../coalesced";
import { formatDate, formatDuration, formatSize, t } from "../i18n";
import { type Route, go } from "../navigation";
import { call, onEvent } from "../node";
import { groups } from "../state";
import { Icon, IconButton } from "../ui/icon";
import { act } from "../ui/overlays";
import type { ChatAction, ChatView, Notice, NoticeTopic, Offer, Text } from "../views";

const RETRY_MS = 2000;
/** A longer sentence takes the whole width, and has its button below it. */
const SHORT_MAX = 80;
const ICONS: Partial<Record<NoticeTopic, IconNode>> = { internet: WifiOff, relay: CloudOff, clock: ClockAlert };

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

/** Returns the effect of each action that a page can perform. */
function remedies(who: string, showDetails: (() => void) | undefined): Partial<Record<ChatAction, Route | (() => unknown)>> {
  return {
    verify: { screen: "verify", who },
    block: { screen: "contact", who },
    exchange_invites: { screen: "add" },
    add_relay: { screen: "relays" },
    keep_relay: { screen: "relays" },
    show_relays: { screen: "relays" },
    change_visibility: { screen: "settings" },
    carry_for_everyone: { screen: "settings" },
    send_through_neighbours: { screen: "neighbours" },
    show_group: { screen: "contact", who },
    open_successor: { screen: "chat", who: groups.value.get(who)?.continued_in ?? who },
    try_again: () => act(() => call("try_again")),
    how_to_fix: showDetails,
  };
}

/** One sentence and one button. The details and the other remedies open on request, except those of a danger. */
export function Bar({ who, notice: { id, severity, topic, text, details, actions } }: { who: string; notice: Notice }): JSX.Element {
  const isAsked = useSignal(false);
  const toggle = (): void => void (isAsked.value = !isAsked.value);
  const effects = remedies(who, details.length > 0 ? toggle : undefined);
  const [first, ...rest] = actions.filter(({ action }) => effects[action]);
  // Without the internet, this may be the only remedy that works, so it is not folded away.
  const detour = rest.find(({ action }) => action === "send_through_neighbours");
  const others = rest.filter((offer) => offer.action !== "how_to_fix" && offer !== detour);
  const [sentence, isOpen] = [words(text), severity === "danger" || isAsked.value];
  const hasMore = severity !== "danger" && details.length + others.length > 0;
  const button = ({ action, label }: Offer, kind: string): JSX.Element => {
    const effect = effects[action]!;
    return <button key={action} type="button" class={kind} onClick={() => (typeof effect === "function" ? effect() : go(effect))}>{words(label)}</button>;
  };
  return (
    <div class={`warning notice ${sentence.length > SHORT_MAX ? "long" : ""}`} role="alert" data-severity={severity}>
      <Icon shape={ICONS[topic ?? "other"] ?? (severity === "neutral" ? Info : TriangleAlert)} />
      <div>
        <p onClick={hasMore ? toggle : undefined}>{sentence} {hasMore && <button type="button" class="link disclose" aria-expanded={isOpen}>{t("side-safety-details")}</button>}</p>
        {first && button(first, "button")}
        {detour && button(detour, "button")}
        {isOpen && details.length + others.length > 0 && (
          <div>
            {details.map((line) => <p key={line.id}>{words(line)}</p>)}
            {others.map((offer) => button(offer, "link"))}
          </div>
        )}
      </div>
      {id && <IconButton shape={X} label={t("close")} onClick={() => act(() => call("dismiss_notice", { who, notice: id }))} />}
    </div>
  );
}
