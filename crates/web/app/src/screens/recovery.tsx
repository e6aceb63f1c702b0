// Creates the recovery code, and uses that of a lost device.

import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { save } from "../files";
import { t } from "../i18n";
import { call } from "../node";
import type { RecoverySheet } from "../protocol";
import { role } from "../state";
import { Field, Form, Screen } from "../ui/layout";
import { act, confirm, showToast } from "../ui/overlays";
import { useQuery } from "../ui/query";

export function Recovery(): JSX.Element {
  const sheet = useSignal<RecoverySheet | undefined>(undefined);
  const hasCode = useQuery(() => call("has_recovery"));
  const create = async (): Promise<unknown> => (sheet.value = await call("draft_recovery"));
  const replace = (): void => confirm(t("settings-recovery"), [t("settings-recovery-another-means")], { [t("settings-recovery-another-now")]: create });
  const claim = async (text: (name: string) => string): Promise<void> => {
    await call("claim_identity", { address: text("address"), code: text("code") });
    await call("restart");
    confirm(t("settings-lost"), [t("web-recovery-claimed")], {});
  };
  if (role.value !== "main") return <Screen title={t("settings-recovery")}><p>{t("view-device-main-only")}</p></Screen>;
  if (sheet.value) return <Sheet sheet={sheet.value} onEnd={() => (sheet.value = undefined)} />;
  return (
    <Screen title={t("settings-recovery")}>
      {hasCode !== undefined && (
        <>
          <p>{t(hasCode ? "web-recovery-there" : "web-recovery-none")}</p>
          {!hasCode && <p class="soft">{t("settings-recovery-earlier")}</p>}
          <button type="button" class="button" onClick={hasCode ? replace : () => act(create)}>{t(hasCode ? "settings-recovery-another" : "settings-recovery-make")}</button>
        </>
      )}
      <h2>{t("settings-lost")}</h2>
      <p class="soft">{t(hasCode ? "settings-lost-text" : "web-recovery-first")}</p>
      {hasCode && (
        <Form submit={t("settings-lost-now")} onSubmit={claim}>
          <Field label={t("settings-lost-address")} name="address" type="url" />
          <Field label={t("settings-recovery-code")} name="code" type="password" />
        </Form>
      )}
      <h2>{t("settings-stolen")}</h2>
      <p class="soft">{t("web-recovery-stolen")}</p>
    </Screen>
  );
}

function Sheet({ sheet: { code, address }, onEnd }: { sheet: RecoverySheet; onEnd: () => void }): JSX.Element {
  const lines = [t("machine-sheet-file"), t("settings-recovery-code"), code, t("settings-recovery-address"), address];
  const adopt = async (): Promise<void> => {
    await call("set_recovery", { code });
    await call("restart");
    showToast(t("side-code-created"));
    onEnd();
  };
  return (
    <Screen title={t("people-sheet-title")}>
      <p>{t("web-recovery-sheet")}</p>
      <h2>{t("settings-recovery-code")}</h2>
      <code dir="ltr">{code}</code>
      <h2>{t("settings-recovery-address")}</h2>
      <code dir="ltr">{address}</code>
      <button type="button" class="button" onClick={() => save(new Blob([`${lines.join("\n\n")}\n`]), `${t("machine-sheet-file")}.txt`)}>{t("chat-export-go")}</button>
      <p class="soft">{t("people-sheet-pending")}</p>
      <Form submit={t("people-sheet-confirm")} onSubmit={adopt} />
      <button type="button" class="button" onClick={onEnd}>{t("cancel")}</button>
    </Screen>
  );
}
