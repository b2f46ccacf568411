// SPDX-License-Identifier: Apache-2.0

// The proactive invitation. The widget loads it only if it is turned on. It is shown at most
// once per tab, never takes the focus, and creates no chat.

import { isEscape } from "../shared/dom";
import { Bubble, type InviteTexts } from "./bubble";
import type { Languages } from "./language";
import { markInvited, wasInvited } from "./memory";
import { makeStatusRegion } from "./news";
import { whyRefused } from "./refusal";
import { warnOnce } from "./warn";
import type { Button } from "./widget";

declare const __INVITE_TEXTS__: Languages<InviteTexts>;
const languages = __INVITE_TEXTS__;

const pollSeconds = 15;

export interface InviteOptions {
  seconds: number;
  department: string;
  text: string;
  hasChat: () => boolean;
  /** Reports whether the chat panel has been loaded on this page. */
  opened: () => boolean;
}

/** The response of GET /api/v1/invitation. */
interface Invitation {
  available: boolean;
  library: string;
  logo?: string;
}

/** Shows the invitation once the page has been visible long enough and staff have capacity. */
export async function schedule(widget: Button, options: InviteOptions): Promise<void> {
  // Patrons who found the chat by themselves are not invited on later pages.
  const noteChat = () => options.hasChat() && markInvited();
  new MutationObserver(noteChat).observe(widget.button, { attributes: true });

  const wanted = () =>
    wasInvited() === false &&
    widget.host.isConnected &&
    !options.opened() &&
    !options.hasChat() &&
    !document.querySelector(".refdesk-inline");
  const region = makeStatusRegion(widget);

  await visibleFor(options.seconds);
  while (wanted()) {
    const invitation = await fetchInvitation(widget, options);
    if (!invitation) return;
    if (invitation.available) widget.onOpen?.();
    if (invitation.available && !document.hidden && wanted() && markInvited()) {
      return present(widget, options, invitation, region);
    }
    await visibleFor(pollSeconds);
  }
}

/** Shows the bubble until the patron responds or staff are no longer available. */
async function present(
  widget: Button,
  options: InviteOptions,
  invitation: Invitation,
  region: HTMLElement,
): Promise<void> {
  const texts = languages[widget.lang];
  if (!texts) return;

  const bubble = new Bubble(widget, (accepted) => {
    dismiss();
    widget.invited = accepted;
    if (accepted) widget.button.click();
  });
  const focused = () => bubble.element.contains(widget.root.activeElement);
  const dismiss = () => {
    if (focused()) widget.button.focus();
    bubble.element.remove();
    region.remove();
  };
  widget.button.addEventListener("click", dismiss);
  addEventListener("keydown", (e) => isEscape(e) && dismiss(), true);
  addEventListener("pageshow", () => options.hasChat() && dismiss());

  const message = options.text || texts.text;
  const logo = invitation.logo ? widget.origin + invitation.logo : "";
  bubble.show({ texts, message, library: invitation.library, logo });
  region.textContent = `${invitation.library}: ${message}`;

  await visibleFor(pollSeconds);
  while (bubble.element.isConnected) {
    const current = await fetchInvitation(widget, options);
    if (!current?.available && !focused()) dismiss();
    await visibleFor(pollSeconds);
  }
}

/** Resolves after the page has been visible for a total number of seconds. */
async function visibleFor(seconds: number): Promise<void> {
  for (let left = seconds; left > 0;) {
    await new Promise((resolve) => setTimeout(resolve, 1000));
    if (!document.hidden) left--;
  }
}

/** Asks the desk whether to invite. On failure it logs the cause and returns undefined. */
async function fetchInvitation({ origin }: Button, { department }: InviteOptions): Promise<Invitation | undefined> {
  try {
    const url = `${origin}/api/v1/invitation?department=${encodeURIComponent(department)}`;
    const response = await fetch(url, { credentials: "omit" });
    if (response.ok) return (await response.json()) as Invitation;

    warnOnce(`no invitation: ${response.status === 403 ? whyRefused() : `HTTP ${response.status}.`}`);
  } catch {
    warnOnce(
      `no invitation: the desk is unreachable, or the page's Content-Security-Policy lacks "connect-src ${origin}".`,
    );
  }
  return undefined;
}
