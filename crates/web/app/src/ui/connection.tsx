// The warnings about storage, connections and updates, above the chat list and each chat.

import type { JSX } from "preact";
import { hasUnsentFiles } from "../chat/outbox";
import { t } from "../i18n";
import { go } from "../navigation";
import type { Relay } from "../protocol";
import { gateway, groupRelays, isOnline, status, store } from "../state";
import { RELAY_TEXTS } from "../texts";
import { hasUpdate, update } from "../updates";
import { Warning } from "./layout";
import { act, showToast } from "./overlays";

const GATEWAY: Record<string, string> = {
  down: "web-gateway-down",
  refused: "web-gateway-refused",
  outdated: "web-gateway-outdated",
  full: "web-gateway-full",
};

export function describeRelay({ state, reason }: Relay): string {
  return t(RELAY_TEXTS[`${state} ${reason}`] ?? RELAY_TEXTS[state] ?? "relay-unreachable");
}

export function ConnectionWarning(): JSX.Element {
  return (
    <>
      {hasUpdate.value && (
        <p class="warning switch" role="status">
          {t("web-update-ready")}
          <button type="button" class="link" onClick={() => (hasUnsentFiles() ? showToast(t("web-update-unsent")) : act(update))}>{t("web-update")}</button>
        </p>
      )}
      <Obstacle />
    </>
  );
}

function Obstacle(): JSX.Element | null {
  if (store.value === "fails") {
    return (
      <Warning>
        {t("web-store-failed")}
        <div class="pair">
          <button type="button" class="link" onClick={() => go({ screen: "storage" })}>{t("files-storage")}</button>
          <button type="button" class="link" onClick={() => go({ screen: "backup" })}>{t("backup-begin")}</button>
        </div>
      </Warning>
    );
  }
  const id = GATEWAY[gateway.value];
  if (id) {
    return (
      <Warning>
        {t(id)} {gateway.value === "down" && <button type="button" class="link" onClick={() => go({ screen: "backup" })}>{t("backup-begin")}</button>}
      </Warning>
    );
  }
  if (status.value?.elsewhere) return <Warning>{t("side-elsewhere-before")}</Warning>;
  const relays = [...(status.value?.relays ?? []), ...groupRelays.value.map(({ relay }) => relay)];
  if (gateway.value !== "none" || isOnline.value || relays.some(({ state }) => state === "connecting")) return null;
  return (
    <Warning>
      {t(relays.length > 0 ? "web-relays-down" : "web-no-relay")}{" "}
      {relays.filter(({ state, reason }) => reason || state === "full").map((relay) => <p key={relay.url}>{describeRelay(relay)}</p>)}
      <button type="button" class="link" onClick={() => go({ screen: "relays" })}>{t("settings-relays")}</button>
    </Warning>
  );
}
