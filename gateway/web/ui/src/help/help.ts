// SPDX-License-Identifier: Apache-2.0

// The help centre's only script. It loads the widget when the patron asks for a chat or already has
// one. Without it, "Chat with a librarian" is a link to the chat page.

import { OtherTabs } from "../chat/tabs";
import { mark, recall, remember } from "../website/memory";

const options = document.querySelector<HTMLElement>("script[data-department]")?.dataset ?? {};
const department = options.department ?? "";
const buttonID = `refdesk:${department}`;
const chatPrefix = "refdesk:chat:";

/** Loads the widget, once, and returns its button. */
async function loadWidget(): Promise<HTMLElement | null | undefined> {
  Object.assign(window, { refdesk: { ...options, url: location.origin } });
  await import(`${location.origin}/widget.js`);
  return document.getElementById(buttonID)?.shadowRoot?.querySelector<HTMLElement>("button[aria-expanded]");
}

/** Shows the widget for a chat that may have started on the chat page, without a widget. */
function resume(chatDepartment: string): void {
  if (!recall(buttonID, department)) remember(buttonID, { department: chatDepartment, open: false }, true, []);
  void loadWidget();
}

/** Returns the department of the chat that this tab has stored, if any. */
function storedChat(): string | undefined {
  try {
    return Object.keys(sessionStorage)
      .find((key) => key.startsWith(chatPrefix))
      ?.slice(chatPrefix.length);
  } catch {
    return undefined; // storage is blocked
  }
}

for (const link of document.querySelectorAll<HTMLAnchorElement>("a[data-chat]")) {
  link.addEventListener("click", async (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();

    const button = await loadWidget().catch(() => null);
    if (!button) return location.assign(link.href);

    button.focus();
    if (button.getAttribute("aria-expanded") === "false") button.click();
  });
}

let tabs: OtherTabs | undefined;

/** Loads the widget if this tab or another one has a chat. */
function findChat(): void {
  const stored = storedChat();
  if ((location.href + document.cookie).includes(mark)) {
    void loadWidget();
  } else if (stored) {
    resume(stored);
  } else {
    tabs ??= new OtherTabs(chatPrefix + department, (message) => {
      if (message.type === "chat" && !document.getElementById(buttonID)) resume(department);
    });
    tabs.tell({ type: "ask" });
  }
}

findChat();
addEventListener("pageshow", (event: PageTransitionEvent): void => {
  if (event.persisted) findChat();
});
