// SPDX-License-Identifier: Apache-2.0

// Whether the open chat stays expanded on a page other than Chats. Otherwise it is collapsed into
// its button in the top bar.

import { $, button } from "../shared/dom";
import { kept } from "./kept";

/** Records that the user expanded a chat on this page, so that reloading it keeps the chat open. */
export function rememberExpanded(): void {
  kept.write("expanded", location.pathname);
}

/** Reports whether this page has room for the chat that was open on the previous one. */
export function startsExpanded(): boolean {
  if (matchMedia("(width < 48rem)").matches) return false; // it would cover the page
  if (kept.read("expanded") === location.pathname) return true;

  // With two text boxes in sight, it is easy to write to the wrong patron.
  return matchMedia("(width >= 90rem)").matches && !document.querySelector("main textarea");
}

/** Makes the reply box's access key call expand, until restoreAccessKey is called. */
export function redirectAccessKey(expand: () => void): void {
  const target = button("unseen", "Expand chat", expand);
  Object.assign(target, { id: "pane-expand", tabIndex: -1, accessKey: $("reply-tab").accessKey });
  $("reply-tab").removeAttribute("accesskey");
  $("dock").append(target);
}

/** Gives the access key back to the Reply tab. */
export function restoreAccessKey(): void {
  const target = document.getElementById("pane-expand");
  if (!target) return;

  $("reply-tab").accessKey = target.accessKey;
  target.remove();
}
