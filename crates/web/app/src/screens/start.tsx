// The screens before the profile runs.

import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { createFromLink } from "../arrival";
import { Refusal } from "../errors";
import { INVITE, fragment, setFragment } from "../fragment";
import { t } from "../i18n";
import { RequestError, call } from "../node";
import { NEEDS_INSTALLING } from "../platform";
import { preference } from "../preferences";
import type { Failure } from "../protocol";
import { erase, restore, takeOver, unlock } from "../session";
import { gateway, groups } from "../state";
import { Field, Form, Title, Warning, chooseFiles } from "../ui/layout";
import { confirm, copy, showToast } from "../ui/overlays";
import { Downloads } from "./off-grid";

const NAME_BYTES_MAX = 64;

/** Returns the name without surrounding space, or refuses it with the reason. */
export function checkName(typed: string): string {
  const name = typed.trim();
  if (!name) throw new Refusal(t("people-start-empty"));
  if (new Blob([name]).size > NAME_BYTES_MAX) throw new Refusal(t("people-name-long"));
  return name;
}

export function Limits(): JSX.Element {
  return (
    <section class="limits">
      <h2>{t("web-limits")}</h2>
      <ul>
        <li>{t("web-limit-page")}</li>
        <li>{t("web-limit-closed")}</li>
        <li>{t("web-limit-storage")}</li>
        {gateway.value !== "none" && <li>{t("web-limit-address")}</li>}
      </ul>
    </section>
  );
}

export function confirmErase(): void {
  const owned = [...groups.value.values()].filter(({ needs_user }) => needs_user).map(({ name }) => `\u2068${name}\u2069`);
  const warnings = owned.length > 0 ? [t("view-group-erase-owned", { title: owned.join(", ") })] : [];
  confirm(t("settings-erase-title"), [...warnings, t("web-erase"), t("settings-erase-contacts")], { [t("settings-erase")]: erase });
}

export function Start(): JSX.Element {
  const backup = useSignal<File | undefined>(undefined);
  if (backup.value) return <Restore file={backup.value} onCancel={() => (backup.value = undefined)} />;
  const wasErased = preference("had_profile") !== null;
  const restoreButton = <button type="button" class="button" onClick={() => chooseFiles({}, ([file]) => (backup.value = file))}>{t("backup-restore")}</button>;
  return (
    <main class="screen scroll stack padded">
      <img class="logo" src="icon.png" alt="torTalk" />
      <Title class="large">{t("people-start-title")}</Title>
      {wasErased && <Warning>{t("web-evicted")}</Warning>}
      {wasErased && restoreButton}
      {NEEDS_INSTALLING && (
        <Warning>
          {t("web-install-first")} {fragment.value && t("web-install-link")}{" "}
          {fragment.value && <button type="button" class="link" onClick={() => copy(`${location.origin}/#${fragment.value}`)}>{t("talk-link-copy")}</button>}
        </Warning>
      )}
      {INVITE.test(fragment.value) && <p>{t("web-invited", { host: location.host })} <button type="button" class="link" onClick={() => setFragment("")}>{t("people-request-ignore")}</button></p>}
      <Form submit={t("people-start-go")} busy={t("people-start-busy")} onSubmit={async (text) => createFromLink(checkName(text("name")))}>
        <Field label={t("people-start-name")} name="name" autocomplete="nickname" />
      </Form>
      {/* An eviction can take the record of the profile too. */}
      {!wasErased && <p class="soft">{t("web-maybe-evicted")}</p>}
      {!wasErased && restoreButton}
      <Limits />
      <Downloads />
    </main>
  );
}

function Restore({ file, onCancel }: { file: File; onCancel: () => void }): JSX.Element {
  const hasSafety = useSignal(false);
  const unsent = useSignal<[id: string, to: string, summary: string][] | undefined>(undefined);
  const run = async (text: (name: string) => string): Promise<void> => {
    try {
      await restore(file, text("passphrase"), hasSafety.value, unsent.value?.map(([id]) => id).filter((id) => text(id) === "on"));
      showToast(t("backup-restored"));
      const lost = await call("lost_files");
      if (lost) confirm(t("backup-lacks-files"), [lost], {});
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (error.kind === "needs_tor") hasSafety.value = true;
      else if (error.kind === "unreviewed") unsent.value = JSON.parse(error.message);
      else throw error;
    }
  };
  return (
    <main class="screen scroll stack padded">
      <Title class="large">{t("backup-restore")}</Title>
      <p><bdi>{file.name}</bdi></p>
      <p class="soft">{t("web-restore")}</p>
      <p class="soft">{t("backup-restored-undone")} {t("backup-restored-timers")}</p>
      <Form submit={t(hasSafety.value ? "backup-restore-anyway" : "backup-restore-now")} busy={t("backup-restoring")} onSubmit={run}>
        <Field label={t("backup-passphrase")} name="passphrase" type="password" />
        {hasSafety.value && <Warning>{t("web-restore-safety")}</Warning>}
        {unsent.value && <p role="status">{t("backup-review")}</p>}
        {unsent.value?.map(([id, to, summary]) => (
          <label key={id} class="switch">
            <span>
              <bdi>{summary}</bdi>
              <small><bdi>{to}</bdi></small>
            </span>
            <input type="checkbox" name={id} />
          </label>
        ))}
      </Form>
      <button type="button" class="button" onClick={onCancel}>{t("cancel")}</button>
    </main>
  );
}

export function Unlock(): JSX.Element {
  return (
    <main class="screen scroll stack padded">
      <img class="logo" src="icon.png" alt="torTalk" />
      <Title class="large">{t("people-lock-title")}</Title>
      <Form submit={t("people-lock-go")} busy={t("people-lock-busy")} onSubmit={(text) => unlock(text("passphrase"))}>
        <Field label={t("people-lock-field")} name="passphrase" type="password" autocomplete="current-password" />
      </Form>
      <button type="button" class="link bad" onClick={confirmErase}>{t("settings-erase")}</button>
    </main>
  );
}

export function Halted({ error }: { error: Failure }): JSX.Element {
  const isElsewhere = error.kind === "elsewhere";
  return (
    <main class="screen scroll stack padded">
      <img class="logo" src="icon.png" alt="torTalk" />
      <Title class="large">{t(isElsewhere ? "web-elsewhere" : "people-broken-title")}</Title>
      {error.kind === "store_failed" && <p>{t("web-no-storage")}</p>}
      {error.kind === "no_wasm" && <p>{t("web-no-wasm")}</p>}
      {error.message && <p class="soft" dir="ltr">{error.message}</p>}
      <button type="button" class="button primary" onClick={isElsewhere ? takeOver : () => location.reload()}>
        {t(isElsewhere ? "web-use-here" : "people-broken-again")}
      </button>
      {error.kind === "damaged" && <button type="button" class="link bad" onClick={confirmErase}>{t("settings-erase")}</button>}
    </main>
  );
}
