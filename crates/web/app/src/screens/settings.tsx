// The settings, and the list of relays.

import { useSignal } from "@preact/signals";
import { Archive, Bell, CircleQuestionMark, Cloud, HardDrive, KeyRound, LifeBuoy, Lock, MonitorSmartphone, NotebookPen, Pencil, RefreshCw, ShieldAlert, Smartphone, Trash2, X } from "lucide";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { Refusal } from "../errors";
import { INVITE } from "../fragment";
import { LANGUAGES, loadLanguage, t } from "../i18n";
import { canInstall, install } from "../installation";
import { lock } from "../lock";
import { go } from "../navigation";
import { call } from "../node";
import { preference, setPreference } from "../preferences";
import { checkPush } from "../push/subscription";
import { NOTES, contacts, gateway, groupRelays, hasPassphrase, operators, refresh, role, status } from "../state";
import { Avatar, AvatarOptions } from "../ui/avatar";
import { describeRelay } from "../ui/connection";
import { IconButton } from "../ui/icon";
import { Choice, Details, Field, Form, Option, Screen, Switch } from "../ui/layout";
import { act, closeSheet, confirm, openSheet } from "../ui/overlays";
import { useSettings } from "../ui/query";
import { replaceInvite } from "./add-contact";
import { CarrySwitch, Downloads, NeighboursOption } from "./off-grid";
import { Limits, checkName, confirmErase } from "./start";

const RELAYS_MAX = 4;

export function Settings(): JSX.Element {
  const { identity, name, visibility, version, relays } = status.value!;
  const [values, set] = useSettings();
  const receipts = useSignal(false);
  useEffect(() => void call("settings").then((settings) => (receipts.value = settings.read_receipts), () => {}), [receipts]);
  const setReceipts = (value: boolean): Promise<boolean> => act(() => call("set", { key: "messages.read_receipts", value }).then(() => (receipts.value = value)));
  const rename = (): void =>
    openSheet(
      t("settings-name"),
      <Form submit={t("settings-save")} onSubmit={async (text) => call("set_name", { name: checkName(text("name")) }).then(refresh).then(closeSheet)}>
        <Field label={t("settings-name")} name="name" value={name} />
        <p class="soft">{t("settings-name-means")}</p>
      </Form>,
    );
  const visibilities = { everyone: t("settings-visible-everyone"), contacts: t("settings-visible-contacts"), nobody: t("settings-visible-nobody") };
  const blocked = contacts.value.filter(({ standing }) => standing === "blocked");
  return (
    <Screen title={t("settings")}>
      <Avatar identity={identity} name={name} size="large" />
      <div>
        <Option shape={Pencil} label={t("settings-name")} detail={name} onClick={rename} />
        <AvatarOptions />
        <Option shape={NotebookPen} label={t("chat-note-to-self")} onClick={() => go({ screen: "chat", who: NOTES })} />
        <Option shape={Bell} label={t("settings-notifications")} onClick={() => go({ screen: "notifications" })} />
        <Option shape={MonitorSmartphone} label={t("devices-title")} detail={t("devices-means")} onClick={() => go({ screen: "devices" })} />
        {canInstall.value && <Option shape={Smartphone} label={t("web-install-title")} detail={t("web-install-means")} onClick={install} />}
        <Option shape={HardDrive} label={t("files-storage")} detail={t("files-storage-means")} onClick={() => go({ screen: "storage" })} />
        <Option shape={Archive} label={t("backup-title")} detail={t(role.value === "main" ? "backup-means" : "devices-backup-means")} onClick={() => go({ screen: "backup" })} />
        <Option shape={KeyRound} label={t("settings-passphrase")} detail={t(hasPassphrase.value ? "web-passphrase-set" : "web-passphrase-not-set")} onClick={() => go({ screen: "passphrase" })} />
        {hasPassphrase.value && <Option shape={Lock} label={t("settings-lock-now")} detail={t("settings-lock-means")} onClick={lock} />}
        <Option shape={ShieldAlert} label={t("web-lock-and-erase")} onClick={() => go({ screen: "lock" })} />
        <Option shape={LifeBuoy} label={t("settings-recovery")} onClick={() => go({ screen: "recovery" })} />
        {role.value === "main" && <Option shape={RefreshCw} label={t("settings-invite")} detail={t("settings-invite-means")} onClick={replaceInvite} />}
        <Option shape={Cloud} label={t("settings-relays")} detail={relays.length > 0 ? t("settings-relays-means", { count: relays.filter(({ state }) => state === "up").length }) : t("settings-relays-none")} onClick={() => go({ screen: "relays" })} />
        <Option shape={CircleQuestionMark} label={t("settings-help")} detail={t("settings-help-means")} onClick={() => openHelp(version)} />
      </div>
      {gateway.value !== "none" && <Choice label={t("settings-visible")} value={visibility} options={visibilities} onChange={(value) => act(() => call("visibility", { value }))} />}
      <Choice label={t("settings-language")} value={preference("language") ?? ""} options={{ "": t("settings-language-system"), ...LANGUAGES }} onChange={(code) => act(() => (setPreference("language", code || null), loadLanguage(code || null).then(checkPush)))} />
      <Switch label={t("settings-read")} detail={t(receipts.value ? "settings-read-on" : "settings-read-off")} isOn={receipts.value} onChange={setReceipts} />
      <Switch label={t("web-member-requests")} detail={t("web-member-requests-means")} isOn={!!values["groups.member_requests"]} onChange={(isOn) => set("groups.member_requests", isOn)} />
      <CarrySwitch />
      <NeighboursOption />
      {blocked.length > 0 && <h2>{t("settings-blocked")}</h2>}
      {blocked.map((contact) => (
        <div key={contact.identity} class="switch">
          <bdi>{contact.name || contact.identity.slice(0, 8)}</bdi>
          <button type="button" class="link" onClick={() => act(() => call("unblock", { who: contact.identity }))}>{t("settings-unblock")}</button>
        </div>
      ))}
      <Downloads />
      <Details label={t("web-limits")}><Limits /></Details>
      <Option shape={Trash2} label={t("settings-erase")} isDanger onClick={confirmErase} />
      <p class="soft center">{t("settings-version", { version: `${version} (${COMMIT})` })} · <a href="licences.txt" target="_blank">{t("settings-credits")}</a></p>
    </Screen>
  );
}

/** A gateway lets browsers cache its files for good, so each version has its own address. */
function openHelp(version: string): void {
  open(`help.html?${version}`, "_blank", "noopener");
}

/** Accepts a host name, or an address that was copied from the browser, with an invite code or without. */
export function relayUrl(typed: string): string {
  const text = typed.trim();
  let url: URL;
  try {
    url = new URL(text.includes("://") ? text : `https://${text}`);
  } catch {
    throw new Refusal(t("settings-relay-wrong"));
  }
  // Chromium percent-encodes a space in a host name instead of rejecting it.
  if (!/^[a-z0-9.:[\]-]+$/.test(url.hostname)) throw new Refusal(t("settings-relay-wrong"));
  if (url.hostname.endsWith(".onion")) throw new Refusal(t("relay-no-tor"));
  const isLoopback = ["localhost", "127.0.0.1", "[::1]"].includes(url.hostname);
  if (url.protocol !== "https:" && !(isLoopback && url.protocol === "http:")) throw new Refusal(t("settings-relay-wrong"));
  const code = INVITE.test(url.hash) ? "" : url.hash;
  if (!/^(#[a-z0-9-]{1,64})?$/i.test(code)) throw new Refusal(t("relay-invite-invalid"));
  return url.origin + code;
}

export function Relays(): JSX.Element {
  const { relays } = status.value!;
  const own = relays.filter(({ adopted }) => !adopted);
  const remove = (url: string): void => confirm(t("settings-relay-remove", { url }), [t("settings-relay-remove-means"), ...(relays.length === 1 && relays[0]?.url === url ? [t("routes-last-relay")] : [])], { [t("settings-relay-remove-now")]: () => call("remove_relay", { url }).then(refresh) });
  const add = async (typed: string): Promise<void> => {
    const url = relayUrl(typed);
    if (own.some((relay) => relay.url === url || relay.url === `${url}:443`)) throw new Refusal(t("settings-relay-twice"));
    await call("add_relay", { url, insecure: false });
    await refresh();
  };
  return (
    <Screen title={t("settings-relays")}>
      {relays.length === 0 && <p class="soft">{t("settings-relays-none")}</p>}
      {relays.map((relay) => {
        const [{ url, state, adopted }, how] = [relay, describeRelay(relay)];
        const { contact, terms } = operators.value.find((operator) => operator.url === url) ?? {};
        return (
          <div key={url} class="switch">
            <span>
              <bdi>{url}</bdi>
              <small class={state === "up" ? "good" : ""}>{adopted ? t("settings-relay-adopted", { how }) : how}</small>
              {contact && <small>{t("settings-relay-contact", { text: contact })}</small>}
              {terms && <small>{t("settings-relay-terms", { text: terms })}</small>}
            </span>
            <IconButton shape={X} label={t("settings-relay-remove", { url })} onClick={() => remove(url)} />
          </div>
        );
      })}
      {groupRelays.value.map(({ relay, groups, can_keep }) => (
        <div key={relay.url} class="stack">
          <div class="switch">
            <span>
              <bdi>{relay.url}</bdi>
              <small class={relay.state === "up" ? "good" : ""}>{describeRelay(relay)}</small>
              <small>{t("settings-relay-of-groups", { title: groups.join(", ") })}</small>
            </span>
            <IconButton shape={X} label={t("settings-relay-remove", { url: relay.url })} onClick={() => remove(relay.url)} />
          </div>
          {can_keep && <p class="soft">{t("view-keep-relay-means")}</p>}
          {can_keep && <button type="button" class="button" onClick={() => act(() => call("keep_relay", { url: relay.url }).then(refresh))}>{t("settings-relay-keep")}</button>}
        </div>
      ))}
      {own.length >= RELAYS_MAX ? (
        <p class="soft">{t("settings-relays-most")}</p>
      ) : (
        <Form key={own.length} submit={t("settings-relay-add")} onSubmit={(text) => add(text("url"))}>
          <Field label={t("settings-relay-address")} name="url" type="url" />
        </Form>
      )}
    </Screen>
  );
}
