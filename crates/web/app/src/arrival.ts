// The link with which the page was opened: what the first screen says about it, and what follows
// once the profile runs.

import { effect, signal } from "@preact/signals";
import { isInUse } from "./devices/linking";
import { INVITE, LINK_CODE, fragment, setFragment } from "./fragment";
import { t } from "./i18n";
import { leaveRepeat } from "./navigation";
import { RequestError, call, onEvent } from "./node";
import type { LinkTarget } from "./protocol";
import { askToJoin, sayHello, showInvite } from "./screens/invitation";
import { relayUrl } from "./screens/settings";
import { create, phase, previewLink } from "./session";
import { act, confirm } from "./ui/overlays";

/** The person or the group of the link, once the engine has loaded. */
export const linkTarget = signal<LinkTarget | "invalid" | undefined>(undefined);

/** What the first screen has explained, and the user has agreed to by starting. */
let agreed: { link: string; isGroup: boolean; greeting: string } | undefined;

export async function createFromLink(name: string, greeting: string): Promise<void> {
  agreed = { link: fragment.value, isGroup: typeof linkTarget.value === "object" && !!linkTarget.value.is_group, greeting };
  await create(name);
}

// req: WEB-20
async function follow(link: string): Promise<void> {
  const consent = agreed?.link === link ? agreed : undefined;
  agreed = undefined;
  await leaveRepeat();
  if (!INVITE.test(link)) {
    const add = async (): Promise<unknown> => call("add_relay", { url: relayUrl(`${location.origin}#${link}`), insecure: false });
    return consent ? void act(add) : confirm(t("web-code-title", { host: location.host }), [], { [t("settings-relay-add")]: add });
  }
  const isGroup = await call("group_link", { link }).then(() => true, () => false);
  // Any site can open a link, so an existing profile is asked. So is a user who has started before
  // the first screen could say what a group's members learn.
  const isSent = consent?.isGroup === isGroup && (await act(() => (isGroup ? askToJoin(link) : sayHello(link, consent.greeting))));
  if (!isSent) showInvite(link, consent?.greeting);
}

effect(() => {
  const link = fragment.value;
  linkTarget.value = undefined;
  if (phase.value === "new" && INVITE.test(link)) {
    const show = (target: LinkTarget | "invalid"): unknown => link === fragment.value && (linkTarget.value = target);
    previewLink(link).then(show, (error: unknown) => error instanceof RequestError && error.kind === "bad_address" && show("invalid"));
  }
  if (!isInUse.value || !link || LINK_CODE.test(link)) return;
  setFragment("");
  // After the other effects of the start, one of which closes any sheet.
  queueMicrotask(() => void follow(link));
});

onEvent((event) => {
  const shown = linkTarget.value;
  if (event.event === "inviter" && typeof shown === "object" && shown.identity === event.identity) linkTarget.value = { ...shown, name: event.name };
});
