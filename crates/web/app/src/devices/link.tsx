// The screens with which this page becomes a linked device: the code, and the six digits.

import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { LINK_CODE, fragment, setFragment } from "../fragment";
import { t } from "../i18n";
import { RequestError, call } from "../node";
import { ScanButtons } from "../screens/add-contact";
import { PassphraseFields, confirmed } from "../screens/backup";
import { relayUrl } from "../screens/settings";
import { Logo, checkName } from "../screens/start";
import { HostWarning } from "../screens/welcome";
import { phase } from "../session";
import { devices, hasPassphrase, move, refresh, role, status } from "../state";
import { describeRelay } from "../ui/connection";
import { Field, Form, Title, Warning } from "../ui/layout";
import { act } from "../ui/overlays";
import { beginLinking, cancelLinking, createEmpty, link, undoLinking } from "./linking";
import { DeviceNotices } from "./list";

function defaultName(): string {
  return /iPhone|iPad|Android/.exec(navigator.userAgent)?.[0] ?? t("view-device-page");
}

export function Link(): JSX.Element {
  // A newer code replaces the attempt that is waiting.
  const isWaiting = role.value === "linking" && !LINK_CODE.test(fragment.value);
  const needsPassphrase = move.value?.hadPassphrase && !hasPassphrase.value;
  return (
    <main class="screen scroll stack welcome">
      <header class="hero">
        <p class="brand"><Logo />torTalk</p>
        <Title key={isWaiting} class="large">{t(isWaiting ? "devices-join-digits" : "devices-join")}</Title>
      </header>
      {isWaiting ? <Digits /> : needsPassphrase ? <NewPassphrase /> : <Code />}
      <div class="links">
        {move.value && !isWaiting ? (
          <button type="button" class="link" onClick={() => act(undoLinking)}>{t("back")}</button>
        ) : (
          <button type="button" class="link" onClick={() => act(cancelLinking)}>{t(isWaiting ? "devices-join-again" : "cancel")}</button>
        )}
      </div>
      <HostWarning />
    </main>
  );
}

/** Any site can open a link, so a code from the address also waits for a tap. */
function Code(): JSX.Element {
  const [hasCode, needsConsent] = [LINK_CODE.test(fragment.value), useSignal(false)];
  const submit = async (text: (name: string) => string): Promise<void> => {
    try {
      await link(hasCode ? fragment.value : text("code"), checkName(text("name").trim() || defaultName()), text("consent") === "on");
    } catch (error) {
      if (error instanceof RequestError && error.kind === "needs_consent") return void (needsConsent.value = true);
      // Makes room for another code.
      if (phase.value === "new") beginLinking();
      setFragment("");
      throw error;
    }
  };
  return (
    <>
      <p class="soft center">{t(hasCode ? "web-link-about" : "devices-join-text")}</p>
      {!hasCode && <ScanButtons wanted={LINK_CODE} hint={t("devices-code")} missing={t("view-device-bad-code")} onFound={async (code) => setFragment(code)} />}
      <Form submit={t("devices-confirm")} onSubmit={submit}>
        {!hasCode && <Field key="code" label={t("devices-join-paste")} name="code" type="url" />}
        <Field key="name" label={t("devices-join-name")} name="name" value={defaultName()} />
        {needsConsent.value && <Warning>{t("view-device-no-tor")}</Warning>}
        {/* A second tap on the button must not count as consent. */}
        {needsConsent.value && <label class="switch"><span>{t("web-link-without-tor")}</span><input type="checkbox" name="consent" required /></label>}
      </Form>
    </>
  );
}

/** It is set before the linking, so that no chat is ever stored without it. */
function NewPassphrase(): JSX.Element {
  const protect = async (passphrase: string): Promise<void> => {
    if (phase.value === "new") await createEmpty(defaultName());
    await call("set_passphrase", { passphrase });
    hasPassphrase.value = true;
  };
  return (
    <Form submit={t("settings-passphrase-set-now")} onSubmit={async (text) => protect(confirmed(text))}>
      <p class="soft center">{t("web-computer-passphrase")}</p>
      <PassphraseFields label={t("settings-passphrase-new")} />
    </Form>
  );
}

function Digits(): JSX.Element {
  const digits = devices.value?.digits ?? "";
  const failing = status.value!.relays.filter(({ state }) => state !== "up" && state !== "connecting");
  const register = (url: string, code: string): Promise<void> => call("add_relay", { url: relayUrl(`${url}#${code.trim()}`), insecure: false }).then(refresh);
  return (
    <>
      <p class="pairing" dir="ltr">{digits.slice(0, 3)} {digits.slice(3)}</p>
      <DeviceNotices />
      {!devices.value?.notices.length && <p class="soft center" role="status">{t("devices-join-waiting")}</p>}
      {failing.map((relay) => (
        <div key={relay.url} class="stack">
          <Warning><bdi>{relay.url}</bdi><br />{describeRelay(relay)}</Warning>
          {relay.reason?.startsWith("invite_") && <Form submit={t("settings-save")} onSubmit={(text) => register(relay.url, text("code"))}><Field label={t("web-link-relay-code")} name="code" type="url" /></Form>}
        </div>
      ))}
    </>
  );
}
