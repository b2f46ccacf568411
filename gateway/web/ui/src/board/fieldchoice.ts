// SPDX-License-Identifier: Apache-2.0

// The field that the user chose last in each chat, which the tab remembers across page loads.

import type { FieldName } from "./chat";
import { kept } from "./kept";

/** "claimed" is Reply as Claim, Accept, Join or Reopen select it. It holds only while the chat is not a colleague's. */
export type FieldChoice = FieldName | "claimed";

const maxChats = 200;

/** The URL of a form that claims, accepts, joins or reopens a chat without the pane. */
const claimAction = /^\/(?:chats|missed)\/(\d+)\/(?:do\/)?(?:claim|accept|join|reopen)\b/;

const choices = new Map<number, FieldChoice>(JSON.parse(kept.read("fields") || "[]") as [number, FieldChoice][]);

export function chosenField(chat: number): FieldChoice | undefined {
  return choices.get(chat);
}

export function rememberField(chat: number, choice: FieldChoice): void {
  choices.delete(chat); // the latest choice goes last
  choices.set(chat, choice);
  kept.write("fields", JSON.stringify([...choices].slice(-maxChats)));
}

/** Lets forms such as Reply in chat, under Missed chats, select Reply for the next page. */
export function watchClaimForms(): void {
  addEventListener("submit", (e: SubmitEvent): void => {
    const chat = (e.target as Element).getAttribute("action")?.match(claimAction)?.[1];
    if (chat && !e.defaultPrevented) rememberField(Number(chat), "claimed");
  });
}
