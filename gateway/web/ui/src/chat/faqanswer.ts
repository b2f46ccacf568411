// SPDX-License-Identifier: Apache-2.0

// One suggested FAQ: its question, which opens to the whole answer.

import { make } from "../shared/dom";
import { readPage } from "../shared/page";
import { withPhones } from "../shared/phones";
import { setup, t } from "./texts";
import type { FAQHit } from "./wire";

const timeoutMs = 8000;
const arabicLetterMark = "\u061c";

/** Returns an element with text from an FAQ, in the FAQ's language and direction. */
export function faqText(tag: "p" | "span", className: string, hit: FAQHit, text: string): HTMLElement {
  const element = make(tag, className);
  element.dir = hit.dir ?? "auto";
  if (hit.lang) element.lang = hit.lang;

  // The mark makes withPhones treat the text as right-to-left even if it has no such letter.
  element.append(...withPhones([hit.dir === "rtl" ? arabicLetterMark : "", text]).slice(1));
  return element;
}

/**
 * Returns a disclosure that loads the answer when it is first opened, which counts as one view.
 * It calls reveal whenever the open answer has grown, unless the patron has moved on.
 */
export function faqDisclosure(hit: FAQHit, reveal: () => void): HTMLDetailsElement {
  const summary = make("summary");
  summary.append(faqText("span", "faq-question", hit, hit.question));
  const body = make("div", "faq-body");
  const details = make("details");
  details.append(summary, body);

  let requested = false;
  let opener: Element | null = null;
  const grown = (): void => {
    if (details.open && document.activeElement === opener) reveal();
  };

  body.addEventListener("load", grown, true); // of a picture
  details.addEventListener("toggle", async (): Promise<void> => {
    if (!details.open) return;

    opener = document.activeElement;
    if (!requested) {
      requested = true;
      requested = await fill(body, hit); // after a failure, opening it again retries
    }
    grown();
  });
  return details;
}

/** Shows the answer, or its opening and a link if it cannot be loaded. It reports whether the answer is shown. */
async function fill(body: HTMLElement, hit: FAQHit): Promise<boolean> {
  const query = new URLSearchParams({ lang: setup.locale, department: setup.department });
  const url = `/faq/${encodeURIComponent(hit.slug)}?${query}`;

  body.replaceChildren(faqText("p", "", hit, hit.preview ?? ""));
  body.setAttribute("aria-busy", "true");
  const timeout = new Promise<null>((resolve) => setTimeout(() => resolve(null), timeoutMs));
  const page = await Promise.race([readPage(url), timeout]);
  body.removeAttribute("aria-busy");

  const answer = page?.querySelector<HTMLElement>(".answer");
  if (!answer) {
    const link = make("a", "", t("form.read"));
    openInNewTab(link, url);
    body.append(link);
    return false;
  }

  // Until the answer is moved here, its relative links resolve against its own page.
  for (const link of answer.querySelectorAll<HTMLAnchorElement>("a[href]")) openInNewTab(link, link.href);
  answer.className = "answer";
  answer.lang ||= hit.lang ?? setup.locale;
  body.replaceChildren(answer);
  return true;
}

function openInNewTab(link: HTMLAnchorElement, url: string): void {
  link.href = url;
  link.target = "_blank";
  link.relList.add("noopener");
}
