// SPDX-License-Identifier: Apache-2.0

// Sound and notifications on the page of one's own account: what is wanted, and a test ring that says what this browser blocks and how to
// allow it.

import { notification } from "../board/notification";
import { type Loudness, settings, Sound } from "../board/sound";
import { $, make } from "../shared/dom";
import { canPush, ringClosed, ringNoMore, ringsClosed } from "../shared/push";

const titleMs = 5000;
const sound = new Sound();
const ring = $<HTMLSelectElement>("alert-ring");
const lines = $<HTMLInputElement>("alert-lines");
const notes = $<HTMLInputElement>("alert-notes");
const allow = "Click the icon at the left of the address bar, allow notifications there, and reload the page. In Safari: Settings, Websites, Notifications.";

ring.value = settings.ring;
lines.checked = settings.lines;
notes.checked = settings.notes;
ring.addEventListener("change", () => {
  settings.ring = ring.value as Loudness;
  void sound.unlock().then(() => sound.ring());
});
lines.addEventListener("change", () => (settings.lines = lines.checked));
notes.addEventListener("change", () => (settings.notes = notes.checked));

/** One line of what the test has found. */
function result(good: boolean, what: string, text: string): HTMLLIElement {
  const li = make("li", good ? "good" : "bad");
  li.append(make("strong", "", `${what}: `), text);
  return li;
}

async function testSound(): Promise<HTMLLIElement> {
  if (settings.ring === "off") return result(false, "Sound", "you have turned it off above.");
  if (!(await sound.unlock()) || !sound.ring()) {
    return result(false, "Sound", "this browser blocks it. Click the icon at the left of the address bar, allow sound there, and reload the page.");
  }
  return result(true, "Sound", "played. Nothing heard? Check the volume of the computer, and whether the tab is muted (right-click the tab).");
}

async function testNote(): Promise<HTMLLIElement> {
  const what = "Desktop notification";
  if (!settings.notes) return result(false, what, "you have turned it off above.");
  if (!("Notification" in window)) return result(false, what, "this browser has none. The sound and the tab’s title still tell you.");
  const may = Notification.permission === "default" ? await Notification.requestPermission() : Notification.permission;
  if (may === "denied") return result(false, what, `this browser blocks it. ${allow}`);
  if (may !== "granted") return result(false, what, "not allowed yet. Test again, and choose “Allow” when the browser asks.");
  const n = notification("Test ring", "This is how the desk tells you that a chat is waiting.", "refdesk-test");
  if (!n) return result(false, what, "this browser shows none for an open page, as on phones and tablets. Keep the page in front, or use an XMPP client.");
  const shown = await new Promise<boolean>((done) => {
    n.onshow = () => done(true);
    n.onerror = () => done(false);
    setTimeout(() => done(true), 1000); // some browsers never say
  });
  if (!shown) return result(false, what, "the computer refused it. Allow notifications of this browser in the computer’s own settings.");
  return result(true, what, "sent. Nothing seen? The computer may hide notifications: look for “Do not disturb” or “Focus” in its settings.");
}

function testTitle(): HTMLLIElement {
  const title = document.title;
  document.title = "(1) Test ring · " + title;
  setTimeout(() => (document.title = title), titleMs);
  return result(true, "Tab title", "for 5 seconds the tab of this page reads “(1) Test ring”.");
}

$("alert-test").addEventListener("click", () => {
  const heard = testSound(); // while the click counts
  const title = testTitle();
  void Promise.all([heard, testNote()]).then((found) => $("alert-results").replaceChildren(...found, title));
});

const closed = document.getElementById("closed");
if (closed && canPush) {
  const account = closed.dataset["account"] ?? "";
  const box = $<HTMLInputElement>("closed-rings");
  const said = $("closed-said");
  closed.hidden = false;
  void ringsClosed(account).then((on) => (box.checked = on));
  box.addEventListener("change", () => {
    said.textContent = "";
    const done = box.checked ? ringClosed(account, closed.dataset["key"] ?? "") : ringNoMore().then(() => true);
    void done.catch(() => false).then((good) => {
      if (good) return;
      box.checked = false;
      said.textContent = Notification.permission === "denied" ? `This browser blocks it. ${allow}` : "This browser can’t receive push notifications. Try another one, or use an XMPP client.";
    });
  });
}
