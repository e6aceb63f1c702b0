// An avatar, with the colours that the desktop app derives from the same identity.

import type { JSX } from "preact";

const HUES = [5, 28, 52, 140, 165, 190, 215, 240, 265, 290, 315, 340];

function colors(identity: string): [string, string, number] {
  let hash = 0xcbf29ce484222325n;
  for (const character of identity) hash = BigInt.asUintN(64, (hash ^ BigInt(character.charCodeAt(0))) * 0x100000001b3n);
  hash = BigInt.asUintN(64, (hash ^ (hash >> 32n)) * 0x9e3779b97f4a7c15n);
  const [base, step] = [Number(hash >> 48n) % 12, [1, 2, 10, 11][Number((hash >> 40n) % 4n)]!];
  const hue = (index: number): number => HUES[index % 12]!;
  const distance = Math.abs(hue(base) - hue(base + step));
  const other = Math.min(distance, 360 - distance) > 60 ? 12 + base - step : base + step;
  return [`oklch(54% 0.12 ${hue(base)})`, `oklch(46% 0.12 ${hue(other)})`, Number((hash >> 16n) & 0xffffn) / 65536];
}

export function Avatar({ identity, name, isOnline, size = "" }: { identity: string; name: string; isOnline?: boolean; size?: "" | "small" | "large" }): JSX.Element {
  const [one, two, turn] = colors(identity);
  const initial = /[\p{L}\p{N}]\p{M}*/u.exec(name)?.[0] ?? [...name.trim()][0] ?? "";
  const upper = initial.toUpperCase();
  return (
    <span class={`avatar ${size} ${isOnline ? "online" : ""}`} aria-hidden="true" style={{ backgroundImage: `linear-gradient(${turn + 0.25}turn, ${one} 69%, ${two} 69.5%)` }}>
      {upper.length > initial.length ? initial : upper}
    </span>
  );
}
