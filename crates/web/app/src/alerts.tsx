// Tells the user of news outside the open chat: with a notification while the page is hidden, with
// a banner while it is not, and with the count in the title and on the icon.

import { computed, effect, signal, untracked } from "@preact/signals";
import { X } from "lucide";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { summary } from "./chat/labels";
import { words } from "./chat/view";
import { formatNumber, t } from "./i18n";
import { type Route, currentChat, go, route } from "./navigation";
import { phase } from "./session";
import { chats, groups, joinRequests, nameOf, push, requests, strangers } from "./state";
import { Avatar } from "./ui/avatar";
import { IconButton } from "./ui/icon";

const BANNER_MS = 6000;

interface Alert {
  target: Extract<Route, { who: string }>;
  name: string;
  text: string;
  isRequest?: boolean;
  /** True if it ends when the message is read or deleted. */
  isMessage?: boolean;
}

const banner = signal<Alert | undefined>(undefined);
/** It is spoken on every screen, also where no banner is needed. */
const announcement = signal("");
/** Where a tap on the notification leads. The notification does not hold it, because the browser writes that to its disk. */
let notified: Route | undefined;

/** The requests and invitations that wait for the user, by a key that lasts as long as they do. */
const waiting = computed(() => {
  const all = new Map<string, Alert>();
  for (const { identity: who, own_name } of requests.value) {
    all.set(who, { target: { screen: "stranger", who }, name: strangers.value[who]?.name ?? own_name, text: t("side-says-hello"), isRequest: true });
  }
  for (const { identity: who, name, role, requests: applicants } of groups.value.values()) {
    if (chats.value.get(who)?.muted) continue;
    const target = { screen: "chat", who } as const;
    if (role === "invited") all.set(who, { target, name, text: t("view-group-invitation") });
    for (const one of applicants) all.set(who + one.identity, { target, name, text: t("view-group-asks", { name: one.face?.name ?? one.name }), isRequest: true });
  }
  return all;
});

/** What was known at the last look. */
let known: { until: number; waiting: Set<string>; asked: Set<string> } | undefined;

function collectNews(): Alert[] {
  const [all, before] = [[...chats.value.values()], known];
  const isAsked = ({ identity, standing }: (typeof all)[number]): boolean => standing === "pending" && !groups.value.has(identity);
  const asked = new Set([...all.filter(isAsked), ...joinRequests.value].map(({ identity }) => identity));
  known = { until: Math.max(before?.until ?? 0, ...all.map(({ notification }) => notification?.at ?? 0)), waiting: new Set(waiting.value.keys()), asked };
  if (!before) return [];
  const news = [...waiting.value].filter(([key]) => !before.waiting.has(key)).map(([, alert]) => alert);
  for (const chat of all) {
    const [{ identity: who, notification, muted, standing }, name] = [chat, nameOf(chat)];
    const target = { screen: "chat", who } as const;
    // A request to join also leaves a line in its chat.
    if (notification?.item.kind === "notice" && news.some((alert) => alert.target.who === who)) continue;
    if (notification && notification.at > before.until && !notification.reaction) {
      const { author } = notification.item.view;
      const byline = chat.is_group ? `\u2068${[author.face?.name ?? author.name, author.face?.digits, author.face?.warning && `(${words(author.face.warning)})`].filter(Boolean).join(" ")}\u2069: ` : "";
      news.push({ target, name, text: byline + summary(notification.item), isMessage: true });
    } else if (before.asked.has(who) && !asked.has(who) && standing === "accepted" && !muted) {
      news.push({ target, name, text: t("web-accepted") });
    }
  }
  return news;
}

/** Like a push, it shows neither a name nor a text. The page has confirmed the message, so the relay sends none. */
// req: WEB-24
function notify({ target, isRequest }: Alert): void {
  if (!push.value || (isRequest && !push.value.requests)) return;
  notified = target;
  const options = { tag: isRequest ? "request" : "message", renotify: true, icon: "icon256.png", lang: document.documentElement.lang };
  navigator.serviceWorker?.ready.then((registration) => registration.showNotification(t(isRequest ? "web-notify-request" : "notify-new"), options)).catch(() => {});
}

function present(alert: Alert): void {
  if (document.hidden) return notify(alert);
  announcement.value = `${alert.isMessage ? t("notify-new") : alert.text}: ${alert.name}`;
  // The list shows it already.
  if (route.value.screen !== "home" && currentChat() !== alert.target.who) banner.value = alert;
}

effect(() => {
  if (phase.value !== "running") return;
  const news = collectNews();
  untracked(() => news.forEach(present));
});

effect(() => {
  if (phase.value !== "running") return;
  const uncounted = [...waiting.value.values()].filter(({ target }) => !chats.value.get(target.who)?.unread);
  const unread = [...chats.value.values()].reduce((sum, chat) => sum + (chat.muted ? 0 : chat.unread), uncounted.length);
  document.title = unread > 0 ? t("title-unread", { count: formatNumber(unread) }) : "torTalk";
  navigator.setAppBadge?.(unread).catch(() => {});
});

navigator.serviceWorker?.addEventListener("message", ({ data }) => {
  if (data === "clicked" && notified && "who" in notified && currentChat() !== notified.who) go(notified);
  notified = undefined;
});

export function Alerts(): JSX.Element {
  const alert = banner.value;
  const isOver = !alert || phase.value !== "running" || route.value.screen === "home" || currentChat() === alert.target.who || (alert.isMessage && !chats.value.get(alert.target.who)?.notification);
  const dismiss = (): void => void (banner.value = undefined);
  useEffect(() => {
    const timer = setTimeout(dismiss, isOver ? 0 : BANNER_MS);
    return () => clearTimeout(timer);
  }, [alert, isOver]);
  // An empty region lets the same words be spoken again.
  useEffect(() => {
    const timer = setTimeout(() => (announcement.value = ""), BANNER_MS);
    return () => clearTimeout(timer);
  }, [announcement.value]);
  return (
    <>
      {!isOver && (
        <aside class="banner">
          <button type="button" class="row" onClick={() => go(alert.target)}>
            <Avatar identity={alert.target.who} name={alert.name} size="small" />
            <span class="lines"><bdi class="name">{alert.name || t("side-somebody")}</bdi><small class="cut" dir="auto">{alert.text}</small></span>
          </button>
          <IconButton shape={X} label={t("close")} onClick={dismiss} />
        </aside>
      )}
      <div class="unseen" aria-live="polite">{announcement.value}</div>
    </>
  );
}
