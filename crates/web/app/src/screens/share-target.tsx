// Takes what another app has shared, and asks for its chat.

import { useSignal } from "@preact/signals";
import { Search, UserPlus } from "lucide";
import type { JSX } from "preact";
import { offerShared } from "../chat/composer";
import { INVITE } from "../fragment";
import { Identity } from "../group/face";
import { matches } from "../group/people";
import { t } from "../i18n";
import { go } from "../navigation";
import type { Shared } from "../protocol";
import { chats, contactOf } from "../state";
import { Icon } from "../ui/icon";
import { Option } from "../ui/layout";
import { SheetTitle, closeSheet, openSheet, showToast } from "../ui/overlays";
import { showInvite } from "./invitation";

export async function receiveShare(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  (await navigator.serviceWorker.ready).active?.postMessage("take_share", [port2]);
  const { data } = await new Promise<MessageEvent<Shared | undefined>>((done) => (port1.addEventListener("message", done), port1.start()));
  if (data) openSheet(t("web-share-to"), <ChatChoice shared={data} />);
  else showToast(t("web-share-lost"));
}

/** The choice only fills that chat's composer. Any site can post to the share target. */
// req: WEB-22
function ChatChoice({ shared: { text, files } }: { shared: Shared }): JSX.Element {
  // The order is fixed, so that a new message cannot move another chat under the user's finger.
  const all = useSignal([...chats.value.values()].filter(({ can_write }) => can_write).flatMap(({ identity }) => contactOf(identity) ?? [])).value;
  const query = useSignal("");
  const choose = (who: string): void => {
    closeSheet();
    offerShared(who, text, files);
    go({ screen: "chat", who });
  };
  return (
    <div class="stack">
      <SheetTitle>{t("web-share-to")}</SheetTitle>
      <p class="soft cut" dir="auto">{[...files.map(({ name }) => name), text].filter(Boolean).join(", ")}</p>
      {INVITE.test(text) && <Option shape={UserPlus} label={t("web-open-invite")} onClick={() => showInvite(text)} />}
      <label class="search">
        <Icon shape={Search} />
        <input type="search" aria-label={t("search")} placeholder={t("search")} value={query.value} onInput={(event) => (query.value = event.currentTarget.value)} />
      </label>
      <div class="people">
        {all.filter(({ name }) => matches(name, query.value)).map((chat) => <button key={chat.identity} type="button" class="option" onClick={() => choose(chat.identity)}><Identity person={chat} /></button>)}
      </div>
    </div>
  );
}
