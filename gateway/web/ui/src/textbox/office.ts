// SPDX-License-Identifier: Apache-2.0

// Turns what Word and Word online put on the clipboard into ordinary HTML.

import { style } from "./appearance";
import { marker, setMarker } from "./listmarker";

// A del element that names no author or date is ordinary struck-through text.
const deletions = 'del[cite], del[datetime], [class*="msoDel" i], [class*="TrackChangeTextDeletion" i]';

// Webmail drops the mso- styles, and puts a prefix before classes and link targets.
const commentParts = '[class*="msocomtxt" i], [class*="msocomanchor" i], [href*="_msocom_"]';
const backLinks = '[class*="msocomoff" i], [href*="_msoanchor_"]';
const commentMark = /^\[[^\]]*[^\d\s]\d+\]$/; // the author's initials and a number, as in [AL1]

/** Returns the comments and their marks. Their styles alone prove nothing, because body text can have them too. */
function findComments(body: HTMLElement): Element[] {
  const select = (selector: string): Element[] => [...body.querySelectorAll(selector)];
  const isDeclared = (element: Element): boolean =>
    style(element, "mso-element|mso-special-character").startsWith("comment");
  const isMark = (element: Element): boolean => commentMark.test(element.textContent?.trim() ?? "");

  // Comments come last, and each starts with a link back to its mark.
  const paragraphs = select('[class*="MsoCommentText" i]');
  const first = paragraphs.findIndex((paragraph: Element): boolean => paragraph.querySelector(backLinks) !== null);

  return [
    ...select(`${commentParts}, ${backLinks}`),
    ...select("[style]").filter(isDeclared),
    ...select('[class*="MsoCommentReference" i]').filter(isMark),
    ...(first < 0 ? [] : paragraphs.slice(first)),
  ];
}

/** Removes tracked deletions and comments, and reports whether there were any. */
export function removeRevisions(body: HTMLElement): boolean {
  const found = [...body.querySelectorAll(deletions), ...findComments(body)];
  for (const element of found) element.remove();
  return found.length > 0;
}

/** A list item whose depth is only declared. */
interface FlatItem {
  element: Element;
  level: number;
  marker: string;
}

/** Removes the bullet or number that Word writes as text, and returns it as a marker. */
function takeMarker(paragraph: Element): string {
  const span = [...paragraph.querySelectorAll("span")].find((s: Element): boolean => style(s, "mso-list") === "ignore");
  const label = span?.textContent?.trim() ?? "";
  span?.remove();

  const number = /^\(?(\d+)[.)]?$/.exec(label)?.[1];
  if (number) return `${number}.`;
  if (/\p{Nd}/u.test(label)) return label; // "Step 2:" or "[2]"
  return /^\(?[\p{L}\p{N}]+[.)-][\p{L}\p{N}.]*$/u.test(label) ? label : "-"; // a bullet can be any letter of a symbol font
}

function flatItems(body: HTMLElement): FlatItem[] {
  return [...body.querySelectorAll("p[style], li[data-aria-level]")].flatMap((element: Element): FlatItem[] => {
    if (element.matches("li"))
      return [{ element, level: Number(element.getAttribute("data-aria-level")), marker: marker(element) }];

    const level = /level(\d+)/.exec(style(element, "mso-list"))?.[1];
    return level && !element.closest("li") ? [{ element, level: Number(level), marker: takeMarker(element) }] : [];
  });
}

/** Reports whether an element follows a list in the same cell, with no text between them. */
function follows(list: Element, element: Element): boolean {
  const between = list.ownerDocument.createRange();
  between.setStartAfter(list);
  between.setEndBefore(element);
  return list.closest("td, th") === element.closest("td, th") && between.toString().trim() === "";
}

/** Builds nested lists. Word writes each item as a paragraph, and Word online as a list of its own. */
export function nestLists(body: HTMLElement): void {
  let open: { list: Element; level: number }[] = []; // outermost first

  for (const { element, level, marker } of flatItems(body)) {
    if (open[0] && !follows(open[0].list, element)) open = [];
    while (open.length > 1 && (open.at(-1)?.level ?? 0) > level) open.pop();

    let current = open.at(-1);
    if (!current || current.level < level) {
      const list = body.ownerDocument.createElement("ul");
      if (current) current.list.lastElementChild?.append(list);
      else (element.matches(":is(ol, ul) > li") ? element.parentElement : element)?.before(list);
      current = { list, level };
      open.push(current);
    }
    current.level = level;

    const item = element.matches("li") ? element : body.ownerDocument.createElement("li");
    if (item !== element) item.append(element);
    setMarker(item, marker);
    current.list.append(item);
  }
}
