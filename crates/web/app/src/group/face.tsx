// A person's picture and name, with the marks that the engine has chosen.

import { BadgeCheck, TriangleAlert } from "lucide";
import type { ComponentChildren, JSX } from "preact";
import { words } from "../chat/view";
import { t } from "../i18n";
import { status } from "../state";
import { Avatar, type AvatarSize } from "../ui/avatar";
import { Icon } from "../ui/icon";
import type { Author } from "../views";

/** A member, an author, or a choice for a mention. */
export type Person = Pick<Author, "identity" | "name" | "face"> & { is_me?: boolean };

export function isLookAlike({ face }: Person): boolean {
  return !!(face?.warning ?? face?.digits);
}

export function Portrait({ person: { identity, name, face, is_me }, size = "small", isOnline }: { person: Person; size?: AvatarSize; isOnline?: boolean }): JSX.Element {
  if (is_me) return <Avatar identity={identity} name={status.value!.name} size={size} />;
  return <Avatar identity={identity} name={face?.name ?? name} hue={face?.hue} size={size} isOnline={isOnline && !face?.warning} isDoubtful={!!face?.warning} />;
}

/** Only the name is shortened, so that a long one cannot push its marks out of sight. */
export function Name({ person: { name, face, is_me } }: { person: Person }): JSX.Element {
  return (
    <span class="line person">
      <bdi class="cut">{is_me ? t("view-group-you") : (face?.name ?? name)}</bdi>
      {face?.digits && <small dir="ltr">{face.digits}</small>}
      {face?.verified && <Icon shape={BadgeCheck} class="good" label={t("side-verified")} />}
    </span>
  );
}

export function LookAlikeWarning({ person: { face } }: { person: Person }): JSX.Element | null {
  return face?.warning ? <small class="line doubt"><Icon shape={TriangleAlert} />{words(face.warning)}</small> : null;
}

/** The content of a row. `children` go below the name. */
export function Identity({ person, children }: { person: Person; children?: ComponentChildren }): JSX.Element {
  return (
    <>
      <Portrait person={person} />
      <span class="lines">
        <Name person={person} />
        <LookAlikeWarning person={person} />
        {children}
      </span>
    </>
  );
}
