// An avatar: a picture, or an initial on the colours that the desktop app shows.

import { useSignal } from "@preact/signals";
import { ImageOff, ImagePlus } from "lucide";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { Refusal } from "../errors";
import { fromBase64 } from "../files";
import { t } from "../i18n";
import { call } from "../node";
import { encodeAvatar, openAvatar } from "../pictures";
import { NOTES, chats, refresh, status } from "../state";
import { Option, chooseFiles } from "./layout";
import { act, closeSheet, openSheet } from "./overlays";
import { Positioner } from "./positioner";

const HUES = [5, 28, 52, 140, 165, 190, 215, 240, 265, 290, 315, 340];

function colors(identity: string, given: number | undefined): [string, string, number] {
  let hash = 0xcbf29ce484222325n;
  for (const character of identity) hash = BigInt.asUintN(64, (hash ^ BigInt(character.charCodeAt(0))) * 0x100000001b3n);
  hash = BigInt.asUintN(64, (hash ^ (hash >> 32n)) * 0x9e3779b97f4a7c15n);
  // The engine's hue is the same, unless the person has changed their key. The second follows from it.
  const [base, step] = [given !== undefined && HUES.includes(given) ? HUES.indexOf(given) : Number(hash >> 48n) % 12, [1, 2, 10, 11][Number((hash >> 40n) % 4n)]!];
  const hue = (index: number): number => HUES[index % 12]!;
  const distance = Math.abs(hue(base) - hue(base + step));
  const other = Math.min(distance, 360 - distance) > 60 ? 12 + base - step : base + step;
  return [`oklch(54% 0.12 ${hue(base)})`, `oklch(46% 0.12 ${hue(other)})`, Number((hash >> 16n) & 0xffffn) / 65536];
}

/** Returns an address for a JPEG in Base64, which lasts while the component shows it. */
export function usePictureUrl(data: string): string | undefined {
  const url = useMemo(() => (data ? URL.createObjectURL(new Blob([fromBase64(data)], { type: "image/jpeg" })) : undefined), [data]);
  useEffect(() => () => void (url && URL.revokeObjectURL(url)), [url]);
  return url;
}

function usePicture(who: string, version: string | undefined): string | undefined {
  const picture = useSignal("");
  useEffect(() => {
    let isCurrent = true;
    if (version) call("avatar", { who: who === NOTES ? "@self" : who }).then(({ data }) => isCurrent && (picture.value = data), () => {});
    return () => void ([isCurrent, picture.value] = [false, ""]);
  }, [who, version]);
  return usePictureUrl(picture.value);
}

/** Asks for a picture and its part, and passes that on in the form that `set_avatar` takes. */
export function chooseAvatar(onChosen: (data: string) => unknown): void {
  const position = async (file: File): Promise<void> => {
    const picture = await openAvatar(file).catch((error: unknown) => Promise.reject(error instanceof Refusal ? error : new Refusal(t("files-undecodable"))));
    openSheet(t("web-avatar-position"), <Positioner picture={picture} onDone={(square) => encodeAvatar(square).then(onChosen).then(refresh).then(closeSheet)} />);
  };
  chooseFiles({ accept: "image/*" }, ([file]) => act(() => position(file!)));
}

/** The options that change the picture of a group, or without one that of the user. */
export function AvatarOptions({ group }: { group?: string }): JSX.Element {
  return (
    <>
      <Option shape={ImagePlus} label={t("files-avatar-choose")} detail={t(group ? "files-avatar-group" : "files-avatar-own")} onClick={() => chooseAvatar((data) => call("set_avatar", { group, data }))} />
      {chats.value.get(group ?? NOTES)?.avatar && <Option shape={ImageOff} label={t("files-avatar-remove")} onClick={() => act(() => call("set_avatar", { group, data: "" }))} />}
    </>
  );
}

export type AvatarSize = "" | "tiny" | "small" | "large";

interface Props {
  identity: string;
  name: string;
  /** It replaces the hue of the person's chat. */
  hue?: number;
  size?: AvatarSize;
  isOnline?: boolean;
  /** True for a person who looks like a contact. */
  isDoubtful?: boolean;
}

export function Avatar({ identity, name, hue, size = "", isOnline, isDoubtful }: Props): JSX.Element {
  const who = identity === status.value?.identity ? NOTES : identity;
  const chat = chats.value.get(who);
  const [[one, two, turn], picture] = [colors(identity, hue ?? chat?.hue), usePicture(who, chat?.avatar)];
  const initial = /[\p{L}\p{N}]\p{M}*/u.exec(name)?.[0] ?? [...name.trim()][0] ?? "";
  const upper = initial.toUpperCase();
  return (
    <span class={`avatar ${size} ${isOnline ? "online" : ""} ${isDoubtful ? "doubtful" : ""}`} aria-hidden="true" style={{ backgroundImage: `linear-gradient(${turn + 0.25}turn, ${one} 69%, ${two} 69.5%)` }}>
      {upper.length > initial.length ? initial : upper}
      {picture && <img key={picture} src={picture} alt="" onError={(event) => (event.currentTarget.hidden = true)} />}
    </span>
  );
}
