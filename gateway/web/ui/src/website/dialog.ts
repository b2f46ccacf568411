// SPDX-License-Identifier: Apache-2.0

// The box for the chat. It stands above the button until the chat page, which has its own close button, has loaded, and then takes the
// button's place. It overlaps a cookie banner as far as it must to be 400 px high. It fills a small window, as a modal dialog: the page
// behind neither scrolls nor takes the focus, and a phone's "back" closes it.

import type { Launcher } from "./launcher";
import { addStyles } from "./styles";

const css = `
dialog{--lift:4em;--base:var(--up);position:fixed;inset:auto;inset-inline-end:16px;inset-block-end:calc(var(--base) + var(--lift));box-sizing:border-box;inline-size:min(392px,100vw - 32px);
 block-size:calc(min(720px,100vh - var(--base) - 12px) - var(--lift));max-inline-size:none;max-block-size:none;margin:0;padding:0;border:0;border-radius:16px;overflow:hidden;
 background:#fbfaf7;color:#1c2326;font-weight:400;box-shadow:0 12px 48px #0000004d}
.docked:not(.silent) dialog{--lift:0px;--base:clamp(0px,100vh - 412px,var(--up))}
.docked:not(.silent) .edge{visibility:hidden}
.start dialog{inset-inline:16px auto}
dialog.full{inset:var(--top) 0 auto;inline-size:100%;block-size:var(--high);border-radius:0}
dialog::backdrop{background:#fbfaf7}
iframe{display:block;inline-size:100%;block-size:100%;border:0;color-scheme:normal}
dialog.link{block-size:auto;padding:1em 1.25em}
.link p{margin:0}
.link a{display:block;margin:.4em -.4em 0;padding:.4em;color:#1d5c63;font-weight:600}
@media (prefers-color-scheme:dark){dialog,dialog::backdrop{background:#14191b;color:#e7ebea}dialog{box-shadow:0 0 0 1px #4a5659}.link a{color:#7fc8c3}}
@media (forced-colors:active){dialog{border:2px solid ButtonText}}`;

// With less than this, in px, the dialog fills the window.
const leastWidth = 520;
const leastHeight = 460; // without the button, which grows with the font size

export interface ChatDialog {
  element: HTMLDialogElement;
  /** Shows the dialog, which may fill the window or replace the button only if fill is true, or hides it. */
  show: (on: boolean, fill: boolean) => void;
  /** Reports whether the window is too small for a panel. */
  isTight: () => boolean;
}

/** Makes the dialog, empty and hidden. */
export function makeDialog({ root, layer, button }: Launcher): ChatDialog {
  addStyles(root, css);
  const element = document.createElement("dialog");
  layer.append(element);

  // A keyboard on the screen leaves the window as it is, and makes the visible part smaller. So does zooming with two fingers.
  const screen = visualViewport;
  const fit = () => {
    if (!screen || screen.scale > 1.01) return;
    layer.style.setProperty("--top", screen.offsetTop + "px");
    layer.style.setProperty("--high", screen.height + "px");
  };
  screen?.addEventListener("resize", fit);
  screen?.addEventListener("scroll", fit);
  fit();

  const page = document.documentElement.style;
  let overflow = "";
  const isTight = () => innerWidth <= leastWidth || innerHeight - button.offsetHeight < leastHeight;
  const show = (on: boolean, fill: boolean) => {
    const was = element.classList.contains("full");
    const full = on && fill && isTight();
    if (on && fill && root.activeElement === button) element.querySelector("iframe")?.focus();
    layer.classList.toggle("docked", on && fill);
    if (element.open === on && was === full) return;
    const inside = element.contains(root.activeElement);
    if (element.open) element.close();
    element.classList.toggle("full", full);
    if (full) element.showModal();
    else element.open = on; // show() would take the focus
    if (on && inside) element.querySelector<HTMLElement>("iframe:not([hidden]),a")?.focus();
    if (full) {
      overflow = page.overflow;
      page.overflow = "hidden";
    } else if (was) page.overflow = overflow;
  };
  return { element, show, isTight };
}
