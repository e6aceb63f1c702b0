// The guide that moves a profile from this page to a computer, which then links the page.

import { History, Pause, Timer, Unlink } from "lucide";
import type { JSX } from "preact";
import { t } from "../i18n";
import { back } from "../navigation";
import { BackupForm } from "../screens/backup";
import { move } from "../state";
import { Details, Facts, Form, Screen, Title } from "../ui/layout";
import { act, confirm } from "../ui/overlays";
import { beginMove, setMove } from "./linking";

export function MoveCosts(): JSX.Element {
  return (
    <Screen title={t("web-computer")}>
      <p>{t("web-computer-means")}</p>
      <Facts lines={[[Timer, t("web-computer-timed")], [Unlink, t("web-computer-links")], [Pause, t("web-computer-pause")], [History, t("web-computer-history")]]} />
      <Details>{t("web-computer-key")}</Details>
      <Form submit={t("web-computer-go")} onSubmit={beginMove} onCancel={back} />
    </Screen>
  );
}

/** It replaces every other screen while the profile is stopped. */
export function StoppedForMove(): JSX.Element {
  const current = move.value!;
  const cancel = (): void => confirm(t("web-computer-cancel"), [t("web-computer-cancel-means")], { [t("web-computer-resume")]: () => setMove(null) });
  return (
    <main class="screen scroll stack padded">
      <Title class="large">{t("web-computer")}</Title>
      <p class="soft">{t("web-computer-stopped")}</p>
      <h2>{t("web-computer-save")}</h2>
      <BackupForm onSaved={() => setMove({ ...current, step: "saved" })} />
      {current.step === "saved" && (
        <>
          <h2>{t("web-computer-restore")}</h2>
          <p>{t("web-computer-restore-means")}</p>
          <button type="button" class="button primary" onClick={() => act(() => setMove({ ...current, step: "linking" }))}>{t("web-computer-link")}</button>
        </>
      )}
      <button type="button" class="link" onClick={cancel}>{t("web-computer-cancel")}</button>
    </main>
  );
}
