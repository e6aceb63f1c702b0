// The screens before the profile runs, except the first.

import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { Refusal } from "../errors";
import { t } from "../i18n";
import { RequestError, call } from "../node";
import type { Failure } from "../protocol";
import { erase, restore, takeOver, unlock } from "../session";
import { gateway, groups } from "../state";
import { Facts, Field, Form, Title, Warning } from "../ui/layout";
import { confirm, showToast } from "../ui/overlays";

const NAME_BYTES_MAX = 64;

/** Returns the name without surrounding space, or refuses it with the reason. */
export function checkName(typed: string): string {
  const name = typed.trim();
  if (!name) throw new Refusal(t("people-start-empty"));
  if (new Blob([name]).size > NAME_BYTES_MAX) throw new Refusal(t("people-name-long"));
  return name;
}

export function Logo(): JSX.Element {
  return (
    <svg class="logo" viewBox="0 0 72 48" aria-hidden="true">
      <path opacity="0.3" d="M36 3.2a24 24 0 1 0 0 41.6a24 24 0 1 0 0-41.6" />
      <path d="M36 3.2a24 24 0 0 0 0 41.6a24 24 0 0 0 0-41.6" />
    </svg>
  );
}

/** `more` has the ids of further lines. */
export function Limits({ more = [] }: { more?: string[] }): JSX.Element {
  const ids = ["web-limit-page", "web-limit-closed", "web-limit-storage", ...(gateway.value === "none" ? [] : ["web-limit-address"]), ...more];
  return <Facts lines={ids.map((id) => t(id))} />;
}

export function confirmErase(): void {
  const owned = [...groups.value.values()].filter(({ needs_user }) => needs_user).map(({ name }) => `\u2068${name}\u2069`);
  const warnings = owned.length > 0 ? [t("view-group-erase-owned", { title: owned.join(", ") })] : [];
  confirm(t("settings-erase-title"), [...warnings, t("web-erase")], { [t("settings-erase")]: erase }, [t("settings-erase-contacts")]);
}

export function Restore({ file, onCancel }: { file: File; onCancel: () => void }): JSX.Element {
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
      <Logo />
      <Title class="large">{t("people-lock-title")}</Title>
      <Form submit={t("people-lock-go")} busy={t("people-lock-busy")} onSubmit={(text) => unlock(text("passphrase"))}>
        <Field label={t("people-lock-field")} name="passphrase" type="password" autocomplete="current-password" />
      </Form>
      <p class="soft">{t("settings-lock-means")}</p>
      <button type="button" class="link bad" onClick={confirmErase}>{t("settings-erase")}</button>
    </main>
  );
}

export function Halted({ error }: { error: Failure }): JSX.Element {
  const isElsewhere = error.kind === "elsewhere";
  return (
    <main class="screen scroll stack padded">
      <Logo />
      <Title class="large">{t(isElsewhere ? "web-elsewhere" : "people-broken-title")}</Title>
      {isElsewhere && <p class="soft">{t("web-elsewhere-means")}</p>}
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
