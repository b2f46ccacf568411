// SPDX-License-Identifier: Apache-2.0

// The choice of another language, or of a window of its own. What is in the form goes along in the part of the address that browsers send to
// nobody, and leaves it at once.

import { $, make } from "../shared/dom";
import { withScript } from "../website/language";
import type { StartForm } from "./startform";
import { tag } from "./texts";

const links = () => [...document.querySelectorAll<HTMLAnchorElement>(".languages a")];

/** Fills in what came along, and has the links take along what is in the form. */
export function carryForm(form: StartForm): void {
  // A link can prefill the question.
  const url = new URL(location.href);
  $<HTMLTextAreaElement>("question").value ||= url.searchParams.get("q") ?? "";
  url.searchParams.delete("q");

  form.fill(new URLSearchParams(location.hash.slice(1)));
  if (location.hash || url.search !== location.search) history.replaceState(history.state, "", url.pathname + url.search);
  for (const link of links()) {
    const query = new URLSearchParams(link.search);
    query.delete("q"); // the server repeats it for browsers without scripts
    link.search = query.toString();
    link.addEventListener("click", (e) => {
      if (e.ctrlKey || e.metaKey || e.shiftKey) return;
      e.preventDefault();
      follow(link, form);
    });
  }
  const own = document.getElementById("own-window") as HTMLAnchorElement | null;
  own?.addEventListener("click", () => {
    own.hash = form.take().toString();
    setTimeout(() => (own.hash = ""));
  });
}

function follow(link: HTMLAnchorElement, form: StartForm): void {
  const to = new URL(link.href);
  to.hash = form.take().toString();
  location.replace(to.href);
}

/** Returns the link to the language that fits a tag best, if that isn't the page's. */
function linkTo(locale: string): HTMLAnchorElement | undefined {
  const fitting = [tag, ...links().map((l) => l.hreflang)].filter((l) => (withScript(locale) + "-").startsWith(l.toLowerCase() + "-"));
  const best = fitting.sort((a, b) => b.length - a.length)[0]; // zh-Hant before zh
  return links().find((l) => l.hreflang === best);
}

/** Offers the browser's language above the form: whoever can't read the library's won't find the menu below it. */
export function offerOwnLanguage(): void {
  const link = linkTo(navigator.language);
  if (!link) return;
  const row = make("p", "languages");
  row.append(link.cloneNode(true));
  $("pre").prepend(row);
}

/** Goes on in the language in which a chat was started, and reports whether it does: the library's next page may be in another one. */
export function returnTo(form: StartForm, locale = ""): boolean {
  const link = linkTo(locale);
  if (link) follow(link, form);
  return link !== undefined;
}
