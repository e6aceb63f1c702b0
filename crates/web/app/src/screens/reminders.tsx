// The one reminder above the chat list.

import { signal } from "@preact/signals";
import { Bell, BellOff, HardDriveDownload, type IconNode, Signpost, Smartphone, X } from "lucide";
import type { JSX } from "preact";
import { isNewlyLinked } from "../devices/linking";
import { t } from "../i18n";
import { canInstall, install } from "../installation";
import { go } from "../navigation";
import { call } from "../node";
import { preference, setPreference } from "../preferences";
import { isPersistent, joinRequests, operators, role, status } from "../state";
import { Icon, IconButton } from "../ui/icon";
import { Facts } from "../ui/layout";
import { SheetTitle, confirm, openSheet } from "../ui/overlays";
import { NotificationOffer, declineNotifications, isPushBroken, offersNotifications } from "./notifications";

const DAY_MS = 86_400_000;

/** The time of the last backup or dismissal. Earlier releases stored an empty text. */
const remindedAt = signal(Number(preference("backup_reminder")));
const isInstallOffered = signal(preference("install_offered") !== null);
/** The moves that the user has put off until the next start. Any relay can announce one. */
const postponedMoves = signal<string[]>([]);

interface Content {
  shape: IconNode;
  title: string;
  text: string;
  action: string;
  onAct: () => void;
  onClose?: () => void;
}

export function dismissBackupReminder(): void {
  remindedAt.value = Date.now();
  setPreference("backup_reminder", String(remindedAt.value));
}

function dismissInstallOffer(): void {
  setPreference("install_offered", "");
  isInstallOffered.value = true;
}

/** The address of an adopted relay has no scheme. */
function hostOf(url: string): string {
  return url.replace(/^https?:\/\/|:443$/g, "");
}

function explainMove(title: string, newUrl: string): void {
  openSheet(
    title,
    <div class="stack">
      <SheetTitle>{title}</SheetTitle>
      <Facts lines={[t(role.value === "main" ? "web-moved-steps" : "web-moved-link")]} />
      {role.value === "main" && <button type="button" class="button primary" onClick={() => go({ screen: "backup" })}>{t("backup-begin")}</button>}
      <a class="button" href={newUrl} target="_blank" rel="noreferrer" dir="ltr">{hostOf(newUrl)}</a>
    </div>,
  );
}

function relayMove(): Content | undefined {
  const { url, moved_to: newUrl } = operators.value.find((one) => one.moved_to?.startsWith("https://") && !postponedMoves.value.includes(one.url)) ?? {};
  if (!url || !newUrl) return undefined;
  const [title, text] = [t("web-moved", { host: hostOf(url) }), t("web-moved-to", { host: hostOf(newUrl) })];
  const common = { shape: Signpost, title, text, onClose: () => (postponedMoves.value = [...postponedMoves.value, url]) };
  // Only the host that already runs this page may say where a backup and its passphrase go.
  // req: WEB-23
  if (hostOf(url) === location.host) return { ...common, action: t("web-move"), onAct: () => explainMove(title, newUrl) };
  const isAdopted = status.value?.relays.some((relay) => relay.url === url && relay.adopted);
  // In this order the mailboxes stay. An adopted relay ends by itself.
  const follow = (): Promise<unknown> => call("add_relay", { url: newUrl, insecure: false }).then(async () => isAdopted || call("remove_relay", { url }));
  return { ...common, action: t("web-move"), onAct: () => confirm(title, [text], { [t("web-move-relay")]: follow }) };
}

function mostUrgent(hasChats: boolean): Content | undefined {
  const move = relayMove();
  if (move) return move;
  const notifications = { title: t("settings-notifications"), onAct: () => go({ screen: "notifications" }) };
  if (isPushBroken()) return { ...notifications, shape: BellOff, text: t("web-push-broken"), action: t("view-action-how-to-fix") };
  // A request to join has an offer of its own.
  if (joinRequests.value.length > 0 && offersNotifications()) return undefined;
  // The main device has a linked one's chats.
  if (role.value === "main" && (hasChats || !isPersistent.value) && Date.now() - remindedAt.value > (isPersistent.value ? 90 : 7) * DAY_MS) {
    const text = t(isPersistent.value ? "web-remind-only-here" : "web-remind-erased");
    return { shape: HardDriveDownload, title: t("web-remind-backup"), text, action: t("backup-begin"), onAct: () => go({ screen: "backup" }), onClose: dismissBackupReminder };
  }
  if (canInstall.value && !isInstallOffered.value) return { shape: Smartphone, title: t("web-install-title"), text: t("web-install-means"), action: t("web-install"), onAct: install, onClose: dismissInstallOffer };
  return hasChats && offersNotifications() ? { ...notifications, shape: Bell, text: t("web-push-offer"), action: t("web-turn-on"), onClose: declineNotifications } : undefined;
}

export function Reminder({ hasChats }: { hasChats: boolean }): JSX.Element | null {
  if (role.value === "unlinked") return null;
  if (isNewlyLinked.value && offersNotifications()) return <NotificationOffer title={t("web-offer-linked")} />;
  const content = mostUrgent(hasChats);
  if (!content) return null;
  const { shape, title, text, action, onAct, onClose } = content;
  return (
    <section class="card reminder">
      <Icon shape={shape} class="accent" />
      <div class="lines"><h2>{title}</h2><small>{text}</small></div>
      <button type="button" class="link" onClick={onAct}>{action}</button>
      {onClose && <IconButton shape={X} label={t("close")} onClick={onClose} />}
    </section>
  );
}
