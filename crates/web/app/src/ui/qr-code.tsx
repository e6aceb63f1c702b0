import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import encodeQR from "qr";

export function QrCode({ text, label }: { text: string; label: string }): JSX.Element {
  const modules = useMemo(() => encodeQR(text, "raw", { border: 4 }), [text]);
  const path = modules.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : ""))).join("");
  return (
    <svg class="qr" viewBox={`0 0 ${modules.length} ${modules.length}`} role="img" aria-label={label} shape-rendering="crispEdges">
      <path d={path} />
    </svg>
  );
}
