// The first screen of a browser without a profile: plain, or for the link that has opened it.

import { signal, useSignal } from "@preact/signals";
import { Lock, Smartphone, UserRound } from "lucide";
import type { JSX } from "preact";
import { createFromLink, linkTarget } from "../arrival";
import { beginLinking } from "../devices/linking";
import { Refusal } from "../errors";
import { INVITE, LINK_CODE, fragment, setFragment } from "../fragment";
import { t } from "../i18n";
import { IS_IOS, NEEDS_INSTALLING } from "../platform";
import { preference } from "../preferences";
import type { LinkTarget } from "../protocol";
import { Avatar } from "../ui/avatar";
import { Icon } from "../ui/icon";
import { Details, Facts, Field, Form, Title, Warning, chooseFiles } from "../ui/layout";
import { SheetTitle, closeSheet, copy, openSheet } from "../ui/overlays";
import { Downloads } from "./off-grid";
import { Limits, Logo, Restore, checkName } from "./start";

/** True until the user chooses to stay in a tab of Safari. */
export const asksToInstall = signal(NEEDS_INSTALLING);

function copyLink(): void {
  copy(`${location.origin}${location.pathname}#${fragment.value}`);
}

export function Welcome(): JSX.Element {
  const backup = useSignal<File | undefined>(undefined);
  if (backup.value) return <Restore file={backup.value} onCancel={() => (backup.value = undefined)} />;
  if (asksToInstall.value) return <InstallFirst onSkip={() => (asksToInstall.value = false)} />;
  const target = linkTarget.value === "invalid" ? undefined : linkTarget.value;
  const isInvited = INVITE.test(fragment.value) && linkTarget.value !== "invalid";
  const greets = isInvited && !target?.is_group;
  const restore = (): void => askBeforeRestore(() => (closeSheet(), chooseFiles({}, ([file]) => (backup.value = file))));
  const restoreButton = <button type="button" class="link" onClick={restore}>{t("backup-restore")}</button>;
  const start = async (text: (name: string) => string): Promise<void> => {
    if (linkTarget.value === "invalid") setFragment("");
    await createFromLink(checkName(text("name")), text("greeting").trim());
  };
  return (
    <main class={`screen scroll stack welcome ${isInvited ? "invited" : ""}`}>
      {isInvited ? <Invitation target={target} /> : <Introduction />}
      {linkTarget.value === "invalid" && <Warning severity="warning">{t("people-invite-typo")}</Warning>}
      {preference("had_profile") !== null && <Warning severity="warning">{t("web-evicted")} {isInvited && restoreButton}</Warning>}
      <Form submit={t(greets ? "people-add-go" : isInvited ? "view-group-join" : "people-start-go")} busy={t("people-start-busy")} onSubmit={start}>
        <Field label={t("people-start-name")} name="name" autocomplete="nickname" />
        {greets && <Field label={t("web-greeting")} name="greeting" isOptional />}
      </Form>
      <div class="links">
        {isInvited ? <button type="button" class="link" onClick={() => showExisting(restoreButton)}>{t("web-existing")}</button> : restoreButton}
        {!isInvited && <button type="button" class="link" onClick={beginLinking}>{t("devices-confirm")}</button>}
        {isInvited && <button type="button" class="link" onClick={() => setFragment("")}>{t("web-ignore-invite")}</button>}
        {/* A link never opens an iPhone's installed app. */}
        {!fragment.value && IS_IOS && isSecureContext && <button type="button" class="link" onClick={askForLink}>{t("web-have-invite")}</button>}
      </div>
      {!isInvited && <Downloads isFolded />}
      <HostWarning isInvited={isInvited} />
    </main>
  );
}

export function HostWarning({ isInvited = false }: { isInvited?: boolean }): JSX.Element {
  return (
    <footer>
      {t(isSecureContext ? "web-host-warning" : "web-host-warning-http", { host: location.host })}{" "}
      <button type="button" class="link" onClick={() => showLimits(isInvited)}>{t("web-limits")}</button>
    </footer>
  );
}

function askBeforeRestore(restore: () => void): void {
  openSheet(
    t("devices-restore-title"),
    <div class="stack">
      <SheetTitle>{t("devices-restore-title")}</SheetTitle>
      <p>{t("devices-restore-text")}</p>
      <button type="button" class="button primary" onClick={() => (closeSheet(), beginLinking())}>{t("devices-restore-link")}</button>
      <button type="button" class="button" onClick={restore}>{t("devices-restore-go")}</button>
    </div>,
  );
}

function Introduction(): JSX.Element {
  const hasCode = fragment.value && !INVITE.test(fragment.value);
  return (
    <header class="stack">
      <Logo />
      <div>
        <Title class="large">{t("web-welcome")}</Title>
        <p class="soft">{t(hasCode ? "web-code-start" : "web-tagline")}</p>
      </div>
      <Facts lines={[[Lock, t("web-fact-encrypted")], [UserRound, t("web-fact-no-number")], [Smartphone, t("web-fact-device")]]} />
    </header>
  );
}

/** The picture has its place before the name is known, so that the fields do not move under a finger. */
function Invitation({ target }: { target?: LinkTarget }): JSX.Element {
  const { identity = "", name = "", is_group: isGroup } = target ?? {};
  return (
    <header class="hero">
      <p class="brand"><Logo />torTalk</p>
      {name ? <Avatar identity={identity} name={name} size="large" /> : <span class="avatar large unknown"><Icon shape={UserRound} /></span>}
      <Title class="large">{!name ? t("web-invited") : isGroup ? t("view-group-join-title", { title: name }) : t("web-invited-by", { name })}</Title>
      <p class="soft">{t(isGroup ? "web-join-exposure" : "web-invited-about")}</p>
      {isGroup && <Details>{t("view-group-join-means")}</Details>}
    </header>
  );
}

function InstallFirst({ onSkip }: { onSkip: () => void }): JSX.Element {
  return (
    <main class="screen scroll stack welcome">
      <header class="stack">
        <Logo />
        <Title class="large">{t("web-install-title")}</Title>
        <p>{t("web-install-first")}</p>
        {fragment.value && <p>{t("web-install-link")}</p>}
      </header>
      {fragment.value && <button type="button" class="button primary" onClick={copyLink}>{t("talk-link-copy")}</button>}
      <button type="button" class="link" onClick={onSkip}>{t("web-install-skip")}</button>
    </main>
  );
}

function showLimits(isInvited: boolean): void {
  openSheet(t("web-limits"), <div class="stack"><SheetTitle>{t("web-limits")}</SheetTitle><Limits more={[isInvited ? "web-limit-invite" : "web-maybe-evicted"]} /></div>);
}

function showExisting(restoreButton: JSX.Element): void {
  openSheet(
    t("web-existing"),
    <div class="stack">
      <SheetTitle>{t("web-existing")}</SheetTitle>
      <p>{t("web-install-link")}</p>
      <button type="button" class="button primary" onClick={copyLink}>{t("talk-link-copy")}</button>
      <p class="soft">{t("web-maybe-evicted")}</p>
      {restoreButton}
    </div>,
  );
}

function askForLink(): void {
  const take = async (typed: string): Promise<void> => {
    const link = INVITE.test(typed) || LINK_CODE.test(typed) ? typed.replace(/%3a/i, ":") : typed.startsWith(location.origin) && typed.split("#")[1];
    if (!link) throw new Refusal(t("people-invite-none"));
    closeSheet();
    setFragment(link);
  };
  openSheet(t("web-have-invite"), <Form submit={t("files-open")} onSubmit={(text) => take(text("link").trim())} onCancel={closeSheet}><Field label={t("web-paste")} name="link" type="url" /></Form>);
}
