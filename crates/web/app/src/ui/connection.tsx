// The warnings about storage and connections, above the chat list and each chat.

import type { JSX } from "preact";
import { t } from "../i18n";
import { go } from "../navigation";
import { gateway, isOnline, status, store } from "../state";
import { Warning } from "./layout";

const GATEWAY: Record<string, string> = {
  down: "web-gateway-down",
  refused: "web-gateway-refused",
  outdated: "web-gateway-outdated",
  full: "web-gateway-full",
};

export function ConnectionWarning(): JSX.Element | null {
  if (store.value === "fails") return <Warning>{t("web-store-failed")}</Warning>;
  const id = GATEWAY[gateway.value];
  if (id) {
    return (
      <Warning>
        {t(id)} {gateway.value === "down" && <button type="button" class="link" onClick={() => go({ screen: "backup" })}>{t("backup-begin")}</button>}
      </Warning>
    );
  }
  if (status.value?.elsewhere) return <Warning>{t("side-elsewhere-before")}</Warning>;
  const relays = status.value?.relays ?? [];
  if (gateway.value !== "none" || isOnline.value || relays.some(({ state }) => state === "connecting")) return null;
  return (
    <Warning>
      {t(relays.length > 0 ? "web-relays-down" : "web-no-relay")}{" "}
      <button type="button" class="link" onClick={() => go({ screen: "relays" })}>{t("settings-relays")}</button>
    </Warning>
  );
}
