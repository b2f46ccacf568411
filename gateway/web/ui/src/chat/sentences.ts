// SPDX-License-Identifier: Apache-2.0

// What the page says about the state of a chat: the status at its top, and below the messages what can be done next.

import type { ChatModel, Phase } from "./model";
import { clockInSentence, type Key, t } from "./texts";

/** What the patron has chosen, and what became of the chat. */
export interface Course {
  confirmingEnd: boolean; // the patron is asked whether to end the chat
  left: boolean; // the patron has ended the chat
  leftUnanswered: boolean; // the patron left before anybody answered
  canReturn: boolean; // the patron has ended the chat and may go on with it
  answeredByFAQ: boolean;
  keepsWaiting: boolean; // the patron chose to wait on although it takes long
  lost: boolean; // no node knows the chat
  given: string; // the address for an answer by mail, "" if there is none
  notKept: boolean; // the chat is not kept, so it gets a ticket only on request
}

export function newCourse(): Course {
  return {
    confirmingEnd: false,
    left: false,
    leftUnanswered: false,
    canReturn: false,
    answeredByFAQ: false,
    keepsWaiting: false,
    lost: false,
    given: "",
    notKept: false,
  };
}

export function phaseOf(m: ChatModel, c: Course): Phase | "left" | "lost" {
  return c.lost ? "lost" : c.left ? "left" : m.phase;
}

/** Returns the milliseconds that are left of the time that staff have promised, null if they haven't promised any. */
export function promiseLeft(m: ChatModel, c: Course): number | null {
  const counts = m.promisedUntil !== "" && !c.lost && !c.left && !c.answeredByFAQ && (m.phase === "waiting" || m.phase === "talking");
  return counts ? m.msUntil(m.promisedUntil) : null;
}

/** Reports whether the chat waits although nobody is on duty. */
export function unattended(m: ChatModel): boolean {
  return m.phase === "waiting" && m.unattended;
}

/** Reports whether the patron has waited in vain, so that the partner service is worth offering. */
export function waitedInVain(m: ChatModel, c: Course): boolean {
  if (c.lost || c.answeredByFAQ) return false;
  if (c.left) return c.leftUnanswered;
  if (m.phase === "waiting") return m.late || m.unattended;
  return m.phase === "missed" || (m.phase === "ticketed" && !m.answered);
}

/** Reports whether the chat ended through inactivity. Other automatic endings cannot be reopened. */
function timedOut(m: ChatModel): boolean {
  return m.phase === "closed" && m.endedSilent && m.writableUntil !== "";
}

export function statusText(m: ChatModel, c: Course): string {
  const by = m.by || t("staff");
  if (c.lost) return t("lost");
  if (c.answeredByFAQ) return t("helped");
  if (c.left) return c.given ? "" : t("ended");
  if (unattended(m)) return t("wait.closed");
  const left = promiseLeft(m, c);
  if (left !== null) {
    // The estimate of the server's clock lags by the network delay, which must not add a minute.
    const minutes = Math.min(Math.ceil(left / 60_000), m.promisedMinutes || Infinity);
    return minutes <= 0 ? t("wait.soon") : t("wait.promised", { minutes });
  }
  switch (m.phase) {
    case "waiting": {
      if (m.waitText && (!m.late || c.keepsWaiting)) return m.waitText;
      if (m.danger) return t("waiting"); // staff see this chat first, whatever its position
      const place = m.place > 1 ? t("waiting.place", { place: m.place }) : t("waiting");
      return m.waitMinutes && !m.late ? place + " " + t("wait.most", { minutes: m.waitMinutes }) : place;
    }
    case "talking":
      return m.waitText || t("talking", { by });
    case "reconnecting":
      return t("reconnecting");
    case "missed":
    case "ticketed":
      return t("missed");
    case "closed":
      return m.endedSilent ? t("closed.silent") : m.endedBy ? t("closed.by", { by }) : t("closed");
  }
}

/** Returns the key of the sentence that says what can be done, "" for none. */
export function nextStep(m: ChatModel, c: Course, writable: boolean): Key | "" {
  const phase = phaseOf(m, c);
  const given = c.given !== "";
  if (c.lost || c.answeredByFAQ) return "";
  if (c.confirmingEnd && !c.left) return "end.ask";
  if (m.stillThereUntil && phase === "talking") return "still";
  if (m.contactWanted && !given && !c.left) return "contact.wanted";
  if (m.ticket && !m.noEmail) return "ticket";

  const promise: Key = c.notKept ? "contact.not.kept" : c.left ? "mailed" : "contact.at";
  if (c.left) return given ? promise : c.leftUnanswered ? "left.mail" : "";
  if (timedOut(m)) return given ? promise : writable ? "closed.continue" : "left.mail";
  if (phase === "closed" && writable) return "closed.writable";
  if (given) return promise;
  if (phase === "missed") return "missed.do";
  if (unattended(m)) return "unattended";
  return phase === "waiting" && m.late && !c.keepsWaiting ? "late" : "";
}

/** Reports whether a step asks nothing of the patron, so that unread answers come first. */
export function canWait(step: string): boolean {
  return step === "" || step === "ticket" || step === "closed.writable" || step === "contact.at" || step === "contact.not.kept";
}

/**
 * Returns what a patron must be told even while the chat is minimised, or "". The library's page
 * can read it, so it never includes names or messages.
 */
export function noticeText(m: ChatModel, c: Course, step: Key | ""): string {
  if (c.left) return "";
  if (m.phase === "closed" || m.phase === "ticketed") return t(m.endedSilent ? "closed.silent" : "closed");
  if (m.phase === "missed") return t("missed");
  if (m.phase === "talking" && m.stillThereUntil) return t("still", { until: clockInSentence(m.stillThereUntil) });
  if (step === "unattended") return t("wait.closed");
  return step === "late" || step === "contact.wanted" ? t(step) : "";
}

/** Reports whether the page asks for an address. checking says that one was sent and waits to be confirmed. */
export function wantsAddress(m: ChatModel, c: Course, checking: boolean): boolean {
  if (c.lost || c.answeredByFAQ || c.confirmingEnd || c.given) return false;
  if (c.left) return c.leftUnanswered;
  if (checking && m.ticket) return true; // the address made the ticket; it can still be corrected
  return m.phase === "missed" || (timedOut(m) && !m.ticket) || m.contactWanted || unattended(m) || (m.phase === "waiting" && m.late && !c.keepsWaiting);
}

/** Splits a question into what the patron has written, and what the library's page has added, with its heading. */
export function ownWords(question: string): [string, string] {
  const at = question.lastIndexOf(`\n\n${t("page.fields")}\n`);
  return at < 0 ? [question, ""] : [question.slice(0, at), question.slice(at + 2)];
}
