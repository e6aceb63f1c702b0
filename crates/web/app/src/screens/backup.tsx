// The two screens that ask for a new passphrase: for a backup, and for the stored profile.

import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { Refusal } from "../errors";
import { save } from "../files";
import { t } from "../i18n";
import { back } from "../navigation";
import { call } from "../node";
import { gateway, hasPassphrase, isPersistent, role } from "../state";
import { Details, Field, Form, Screen, Warning } from "../ui/layout";
import { act, showToast } from "../ui/overlays";
import { dismissBackupReminder } from "./reminders";

export function PassphraseFields({ label }: { label: string }): JSX.Element {
  const [offer, isShown] = [useSignal<string | undefined>(undefined), useSignal(false)];
  const rate = async ({ target }: Event): Promise<void> => {
    const typed = (target as HTMLInputElement).value;
    const better = typed ? await call("better_passphrase", { typed }) : undefined;
    // The offer never changes, because the user may have written it down.
    offer.value ??= better;
    isShown.value = Boolean(better ?? offer.value?.startsWith(typed.slice(0, 4)));
  };
  return (
    <>
      <div onInput={rate}>
        <Field label={label} name="new" type="password" autocomplete="new-password" />
      </div>
      <Field label={t("settings-passphrase-again")} name="again" type="password" autocomplete="new-password" />
      {isShown.value && <Warning>{t("web-passphrase-offer")} <code dir="ltr">{offer.value}</code></Warning>}
    </>
  );
}

export function confirmed(text: (name: string) => string): string {
  if (text("new") !== text("again")) throw new Refusal(t("settings-passphrase-differs"));
  return text("new");
}

export function Backup(): JSX.Element {
  return (
    <Screen title={t("backup-title")}>
      <p>{t(role.value === "main" ? "backup-means" : "devices-backup-means")}</p>
      <p class="soft">{t("web-backup-keep")}</p>
      <Details>{t(gateway.value !== "none" ? "web-limit-address" : isPersistent.value ? "web-limit-storage" : "web-not-persistent")}</Details>
      <BackupForm onSaved={dismissBackupReminder} />
    </Screen>
  );
}

export function BackupForm({ onSaved }: { onSaved: () => unknown }): JSX.Element {
  const made = useSignal<File | undefined>(undefined);
  const losses = useSignal("");
  const backUp = async (text: (name: string) => string): Promise<void> => {
    const { content, lost } = await call("back_up", { passphrase: confirmed(text) });
    const file = new File([content], `tortalk-${new Date().toISOString().slice(0, 10)}.tortalk`);
    save(file, file.name);
    await onSaved();
    [losses.value, made.value] = [lost, file];
  };
  return made.value ? (
    <>
      <p role="status">{t("web-backup-made", { file: made.value.name })}</p>
      {losses.value && <Warning>{t("backup-saved-with-losses")} <bdi>{losses.value}</bdi></Warning>}
      {/* Safari may block a download that starts long after the tap. */}
      <button type="button" class="button" onClick={() => save(made.value!, made.value!.name)}>{t("backup-now")}</button>
    </>
  ) : (
    <Form submit={t("backup-now")} busy={t("backup-writing")} onSubmit={backUp}>
      <PassphraseFields label={t("backup-passphrase")} />
    </Form>
  );
}

async function setPassphrase(passphrase: string): Promise<void> {
  await call("set_passphrase", { passphrase });
  hasPassphrase.value = passphrase !== "";
  showToast(t(passphrase ? "settings-passphrase-saved" : "settings-passphrase-removed"));
  back();
}

export function Passphrase(): JSX.Element {
  return (
    <Screen title={t("settings-passphrase")}>
      <p>{t(hasPassphrase.value ? "web-passphrase-set" : "web-passphrase-not-set")}</p>
      <Form submit={t(hasPassphrase.value ? "settings-passphrase-change-now" : "settings-passphrase-set-now")} onSubmit={async (text) => setPassphrase(confirmed(text))}>
        <PassphraseFields label={t("settings-passphrase-new")} />
        <p class="soft">{t("settings-passphrase-lost")}</p>
      </Form>
      {hasPassphrase.value && <button type="button" class="button bad" onClick={() => act(() => setPassphrase(""))}>{t("settings-passphrase-remove")}</button>}
    </Screen>
  );
}
