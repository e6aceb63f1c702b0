// Installs the page as an app.

import { computed, signal } from "@preact/signals";
import { t } from "./i18n";
import { go } from "./navigation";
import { NEEDS_INSTALLING, registerServiceWorker } from "./platform";
import { confirm } from "./ui/overlays";

/** Only Chromium lets a page ask, once for each of these events. */
const offer = signal<(Event & { prompt(): Promise<unknown> }) | undefined>(undefined);

export const canInstall = computed(() => NEEDS_INSTALLING || !!offer.value);

export function install(): void {
  if (!offer.value) return confirm(t("web-install-title"), [t("web-install-later")], { [t("backup-begin")]: async () => go({ screen: "backup" }) });
  offer.value.prompt().catch(() => {});
  offer.value = undefined;
}

addEventListener("beforeinstallprompt", (event) => {
  event.preventDefault();
  offer.value = event as typeof offer.value;
});
// An installed app is a share target, and only its service worker keeps a share from the host.
addEventListener("appinstalled", () => ((offer.value = undefined), registerServiceWorker()));
if (matchMedia("(display-mode: standalone)").matches) registerServiceWorker();
