// SPDX-License-Identifier: Apache-2.0

let release: (() => void) | null = null;

/**
 * Acquires or releases a Web Lock. Browsers that put background tabs to sleep take a held lock as
 * a sign that the tab is in use. The API is only available in secure contexts.
 */
export function keepAwake(on: boolean): void {
  if (!on) {
    release?.();
    release = null;
    return;
  }
  if (release || !("locks" in navigator)) return;

  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  // The request fails if site data is blocked. Chats still ring while the tab is awake.
  navigator.locks.request("refdesk:online", { mode: "shared" }, () => released).catch(() => {});
}
