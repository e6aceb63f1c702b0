// The entry point: it picks the screen, and keeps the page the size of what is visible.

import { effect } from "@preact/signals";
import { type JSX, render } from "preact";
import { useErrorBoundary } from "preact/hooks";
import { Alerts } from "./alerts";
import { CallAnnouncement, CallBar, CallScreen } from "./call/screen";
import { current } from "./call/state";
import { Chat } from "./chat/chat";
import { PlaybackBar } from "./chat/voice";
import { Link } from "./devices/link";
import { isInUse, isLinking, isStopped } from "./devices/linking";
import { Devices } from "./devices/list";
import { MoveCosts, StoppedForMove } from "./devices/move";
import { GroupDetails } from "./group/details";
import { EditGroup, NewGroup } from "./group/forms";
import { loadLanguage, t } from "./i18n";
import { route } from "./navigation";
import { AddContact } from "./screens/add-contact";
import { Backup, Passphrase } from "./screens/backup";
import { ContactDetails, NotesDetails, Verify } from "./screens/contact";
import { Home } from "./screens/home";
import { LockAndErase } from "./screens/lock";
import { MediaScreen } from "./screens/media";
import { New } from "./screens/new";
import { Notifications } from "./screens/notifications";
import { Recovery } from "./screens/recovery";
import { Neighbours } from "./screens/off-grid";
import { Relays, Settings } from "./screens/settings";
import { receiveShare } from "./screens/share-target";
import { Halted, Unlock } from "./screens/start";
import { Storage, StoredFiles } from "./screens/storage";
import { Stranger } from "./screens/stranger";
import { Welcome, asksToInstall } from "./screens/welcome";
import { open, phase } from "./session";
import { NOTES, contactOf, groups, move, selectorOf } from "./state";
import "./tabs";
import { Overlays, hasSheet } from "./ui/overlays";

const PLAIN_SCREENS = { home: Home, new: New, add: AddContact, new_group: NewGroup, settings: Settings, relays: Relays, neighbours: Neighbours, backup: Backup, passphrase: Passphrase, lock: LockAndErase, notifications: Notifications, storage: Storage, recovery: Recovery, devices: Devices, move: MoveCosts };

function Current(): JSX.Element | null {
  const [now, shown] = [phase.value, route.value];
  const [failure] = useErrorBoundary((error) => reportError(error));
  if (failure) return <Halted error={{ kind: "crashed", message: String(failure) }} />;
  if (now === "opening") return <p class="splash" role="status">{t("people-opening")}</p>;
  if (isLinking.value && (now !== "new" || move.value || !asksToInstall.value)) return <Link />;
  if (now === "new") return <Welcome />;
  if (now === "locked") return <Unlock />;
  if (now !== "running") return <Halted error={now} />;
  if (isStopped.value) return <StoppedForMove />;
  if (!("who" in shown)) {
    const Plain = PLAIN_SCREENS[shown.screen];
    return <Plain key={`${shown.depth} ${shown.isRepeat}`} />;
  }
  if (shown.screen === "stranger") return <Stranger key={shown.who} identity={shown.who} />;
  const contact = contactOf(shown.who);
  if (!contact) return <Home />;
  if (shown.screen === "chat") return <Chat key={selectorOf(shown.who)} contact={contact} around={shown.around} />;
  if (shown.screen === "media") return <MediaScreen key={selectorOf(shown.who)} contact={contact} />;
  if (shown.screen === "files") return <StoredFiles contact={contact} />;
  if (shown.who === NOTES) return <NotesDetails contact={contact} />;
  const group = groups.value.get(shown.who);
  if (group) return shown.screen === "edit_group" ? <EditGroup group={group} /> : <GroupDetails key={shown.who} group={group} contact={contact} />;
  return shown.screen === "verify" ? <Verify contact={contact} /> : <ContactDetails contact={contact} />;
}

function Playback(): JSX.Element | null {
  return phase.value === "running" ? <PlaybackBar /> : null;
}

/** A call that rings must be above an open sheet too, which makes the rest of the page inert. */
function Layers(): JSX.Element {
  const call = <><CallAnnouncement /><CallScreen /></>;
  const isInSheet = current.value?.state === "incoming" && hasSheet.value;
  return <>{!isInSheet && call}<Overlays>{isInSheet && call}</Overlays></>;
}

/** iOS covers the page with its keyboard instead of resizing it. */
function followKeyboard(): void {
  if (!visualViewport || visualViewport.scale > 1.01) return;
  Object.assign(document.body.style, { height: `${visualViewport.height}px`, top: `${visualViewport.offsetTop}px` });
}

async function main(): Promise<void> {
  const language = loadLanguage();
  void open(language);
  await language;
  document.body.replaceChildren();
  render(<><CallBar /><Playback /><Current /><Alerts /><Layers /></>, document.body);
  effect(() => {
    // The service worker has sent the page here with a share, which it keeps until the profile runs.
    if (!isInUse.value || location.search !== "?shared") return;
    history.replaceState(history.state, "", location.pathname);
    void receiveShare();
  });
}

for (const event of ["resize", "scroll"]) visualViewport?.addEventListener(event, followKeyboard);
void main();
