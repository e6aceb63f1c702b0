// The user's devices, and what waits for the main one.

import { Laptop, Link2, Smartphone } from "lucide";
import type { JSX } from "preact";
import { Bar, words } from "../chat/view";
import { formatDay, formatTime, t } from "../i18n";
import { go } from "../navigation";
import { call } from "../node";
import { confirmErase } from "../screens/start";
import { devices, move, role } from "../state";
import { Icon } from "../ui/icon";
import { Option, Screen } from "../ui/layout";
import { act, confirm } from "../ui/overlays";
import type { DeviceLine } from "../views";
import { beginLinking, undoLinking } from "./linking";

/** The other notices can last for good, and would never leave the list of chats. */
const ABOVE_CHATS = new Set(["view-device-unlinked", "view-device-commands-wait", "view-device-needs-update"]);

export function Devices(): JSX.Element {
  const { devices: all, can_be_linked: canBeLinked } = devices.value!;
  const own = all.find(({ is_this, can_unlink }) => is_this && can_unlink);
  const last = all.some(({ waiting }) => waiting > 0) ? "devices-unlink-unsent" : "devices-unlink-number";
  const unlink = (device: string): void => confirm(t("devices-unlink-this-title"), [t("devices-unlink-stops"), t("devices-unlink-this-keeps"), t(last)], { [t("devices-unlink")]: () => call("unlink", { device }) });
  return (
    <Screen title={t("devices-title")}>
      {role.value !== "unlinked" && <p class="soft">{t(role.value === "main" ? "devices-means" : "devices-linked-means")}</p>}
      <DeviceNotices />
      <ul>{all.map((device) => <Device key={device.id} device={device} />)}</ul>
      {role.value === "main" && (
        <div>
          <Option shape={Laptop} label={t("web-computer")} detail={t("web-computer-means")} onClick={() => go({ screen: "move" })} />
          {canBeLinked && <Option shape={Link2} label={t("devices-join")} onClick={beginLinking} />}
        </div>
      )}
      {own && <button type="button" class="button bad" onClick={() => unlink(own.id)}>{t("devices-unlink")}</button>}
      {role.value === "unlinked" && move.value && <button type="button" class="button" onClick={() => act(undoLinking)}>{t("devices-join-again")}</button>}
    </Screen>
  );
}

function Device({ device: { label, is_this: isThis, is_page: isPage, synced_at: at, waiting } }: { device: DeviceLine }): JSX.Element {
  return (
    <li class="option">
      <Icon shape={isPage ? Smartphone : Laptop} />
      <span>
        <bdi>{words(label)}</bdi>
        <small>{isThis ? t("devices-this") : at ? t("devices-synced", { time: t("day-and-time", { day: formatDay(at), time: formatTime(at) }) }) : t("devices-never-synced")}</small>
        {waiting > 0 && <small>{t("devices-waiting", { count: waiting })}</small>}
      </span>
    </li>
  );
}

export function DeviceNotices({ isAboveChats }: { isAboveChats?: boolean }): JSX.Element | null {
  const notices = devices.value?.notices.filter(({ text }) => !isAboveChats || ABOVE_CHATS.has(text.id)) ?? [];
  if (notices.length === 0 && role.value !== "unlinked") return null;
  return (
    <div class="notices">
      {notices.map((notice) => <Bar key={JSON.stringify(notice.text)} who="" notice={notice} />)}
      {role.value === "unlinked" && <button type="button" class="button wide bad" onClick={confirmErase}>{t("devices-erase")}</button>}
    </div>
  );
}
