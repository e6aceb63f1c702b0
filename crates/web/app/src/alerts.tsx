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
import { closeNotifications } from "./push/subscription";
import { phase } from "./session";
import { chats, groups, joinRequests, nameOf, push, requests, role, strangers } from "./state";
import { Avatar } from "./ui/avatar";
import { IconButton } from "./ui/icon";

const BANNER_MS = 6000;
/** The time for another of the user's devices to say that a message is being read there. */
const READ_ELSEWHERE_MS = 3000;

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
/** What the notifications have told since the page was hidden. */
let unseen: Alert[] = [];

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

function tagOf({ isRequest }: Alert): string {
  return isRequest ? "request" : "message";
}

/** True if the user has read the message or answered the request, on any device. */
function isSettled({ target: { who }, isMessage, isRequest }: Alert): boolean {
  if (isRequest) return ![...waiting.value.values()].some(({ target }) => target.who === who);
  return !!isMessage && !chats.value.get(who)?.notification;
}

/** Like a push, it shows neither a name nor a text. The page has confirmed the message, so the relay sends none. */
// req: WEB-24
function notify(alert: Alert): void {
  const { target, isRequest } = alert;
  if (!push.value || (isRequest && !push.value.requests)) return;
  notified = target;
  if (role.value === "linked") unseen = [...unseen.filter((other) => other.target.who !== target.who || tagOf(other) !== tagOf(alert)), alert];
  const options = { tag: tagOf(alert), renotify: true, icon: "icon256.png", lang: document.documentElement.lang };
  navigator.serviceWorker?.ready.then((registration) => registration.showNotification(t(isRequest ? "web-notify-request" : "notify-new"), options)).catch(() => {});
}

function present(alert: Alert): void {
  if (document.hidden && role.value === "linked") return void setTimeout(() => document.hidden && !isSettled(alert) && notify(alert), READ_ELSEWHERE_MS);
  if (document.hidden) return notify(alert);
  announcement.value = `${alert.isMessage ? t("notify-new") : alert.text}: ${alert.name}`;
  // The list shows it already.
  if (route.value.screen !== "home" && currentChat() !== alert.target.who) banner.value = alert;
}

effect(() => {
  if (phase.value !== "running") return;
  const news = collectNews();
  untracked(() => news.forEach(present));
  // One notification stands for all chats, so it ends with the last of them.
  const tags = new Set(unseen.map(tagOf));
  unseen = unseen.filter((alert) => document.hidden && !isSettled(alert));
  for (const tag of tags) if (!unseen.some((alert) => tagOf(alert) === tag)) void closeNotifications(tag);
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
