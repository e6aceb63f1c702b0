// Shows the chat screen once its file has been fetched.

import type { ComponentProps, JSX } from "preact";
import { useEffect } from "preact/hooks";
import { t } from "../i18n";
import { ConnectionWarning } from "../ui/connection";
import { Screen } from "../ui/layout";
import { act } from "../ui/overlays";
import { update } from "../updates";
import { hasFailed, loadScreen, loaded } from "./loading";
import type { ChatScreen } from "./screen";

export function Chat(props: ComponentProps<typeof ChatScreen>): JSX.Element {
  useEffect(() => void loadScreen().catch(() => {}), []);
  const Loaded = loaded.value?.ChatScreen;
  if (Loaded) return <Loaded {...props} />;
  if (!hasFailed.value) return <p class="splash" role="status">{t("people-opening")}</p>;
  // A browser may remember that an import has failed until the page is reloaded.
  return (
    <Screen title={props.contact.name}>
      <ConnectionWarning />
      <p role="alert">{t("web-chat-missing")}</p>
      <button type="button" class="button primary" onClick={() => act(update)}>{t("view-action-try-again")}</button>
    </Screen>
  );
}
