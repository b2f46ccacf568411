// SPDX-License-Identifier: Apache-2.0

// Pasting from a web page or a document. The browser's plain text has neither links nor list numbers.

import { Appearance, inherited, isHidden } from "./appearance";
import { isDataTable, tableLines } from "./table";

/** What a field's text may contain. A formatted reply has Markdown's links, but not its tables or escapes. */
export type Syntax = "plain" | "formatted" | "markdown";

const blocks = "div, li, tr, dt, dd, section, article, figure, header, footer";
const paragraphs = "p, h1, h2, h3, h4, h5, h6, blockquote, pre, table, dl, ol, ul";
const listTypes: Record<string, string> = {
  "lower-alpha": "a",
  "lower-latin": "a",
  "upper-alpha": "A",
  "upper-latin": "A",
  "lower-roman": "i",
  "upper-roman": "I",
};
const romanDigits: [number, string][] = [
  [10, "x"],
  [9, "ix"],
  [5, "v"],
  [4, "iv"],
  [1, "i"],
];

function roman(n: number): string {
  const digit = romanDigits.find(([value]: [number, string]): boolean => value <= n);
  return digit ? digit[1] + roman(n - digit[0]) : "";
}

/** Returns the bullet or number that the page shows before a list item. */
function marker(item: Element): string {
  const list = item.closest("ol, ul");
  if (!(list instanceof HTMLOListElement)) return "-";

  const items = [...list.querySelectorAll("li")].filter(
    (li: Element): boolean => li.closest("ol, ul") === list && !isHidden(li),
  );
  const step = list.reversed ? -1 : 1;
  let n = (list.reversed && !list.hasAttribute("start") ? items.length : list.start) - step;
  for (const li of items) {
    n = li.hasAttribute("value") ? li.value : n + step;
    if (li === item) break;
  }

  const styles: Record<string, string> = n >= 1 && n <= 26 ? { a: (n + 9).toString(36), i: roman(n) } : {};
  const type = list.type || (listTypes[inherited(item, "list-style|list-style-type")] ?? "");
  const label = styles[type.toLowerCase()] ?? String(n);
  return `${type === type.toUpperCase() ? label.toUpperCase() : label}.`;
}

/** Writes a link as markup in formatted text, and otherwise with its URL after its text. */
function linkText(label: string, href: string, formatted: boolean): string {
  const url = href.replace(/[\s<>"]/g, encodeURIComponent);
  const target = url.replace(/^mailto:/i, "");
  const bare = (text: string): string => text.replace(/^https?:\/\/|\/$/gi, "");

  if (bare(label) === bare(target)) return target;
  if (!formatted || /[[\]\n]/.test(label)) return `${label} <${target}>`;
  return `[${label}](${url.replaceAll("(", "%28").replaceAll(")", "%29")})`;
}

class TextWriter {
  text = "";
  droppedHidden = false;
  private breaks = 0; // line breaks before the next word
  private prefix = ""; // a list marker that waits for its item's first word
  private indent: string = ""; // in Markdown, where the current list item's text starts
  private listIndent: string = ""; // in Markdown, where the current list's markers start
  private afterList: boolean = false; // in Markdown, more text would continue a list's last item

  constructor(
    private readonly syntax: Syntax,
    private readonly appearance: Appearance,
  ) {}

  visit(node: Node, depth: number): void {
    if (node instanceof Text && this.appearance.shows(node)) this.writeText(node);
    else if (node instanceof Element && !isHidden(node)) this.writeElement(node, depth);
    else if (!(node instanceof Comment) && node.nodeName !== "STYLE" && node.textContent?.trim())
      this.droppedHidden = true;
  }

  private writeText(node: Text): void {
    const data: string = this.syntax === "markdown" ? node.data.replaceAll("\\", "\\\\") : node.data;
    if (!this.appearance.keepsLines(node)) {
      this.write(data, false);
      return;
    }

    for (const part of data.split(/(\n+)/)) {
      if (part.startsWith("\n")) this.breaks = Math.max(this.breaks, part.length);
      else this.write(part, true);
    }
  }

  private writeElement(node: Element, depth: number): void {
    const paragraphBreaks = depth > 0 ? 1 : 2;
    const breaks = node.matches(paragraphs) ? paragraphBreaks : Number(node.matches(blocks));
    this.breaks = node.matches("br") ? this.breaks + 1 : Math.max(this.breaks, breaks);
    if (node.matches("li")) this.startItem(node, depth);
    if (node.matches(":is(td, th):not(:first-child)")) this.text += "\t";

    const href = node.matches("a") ? (node.getAttribute("href")?.trim() ?? "") : "";
    if (/^(https?:\/\/|mailto:)/i.test(href)) this.writeLink(node, href);
    else if (this.syntax === "markdown" && isDataTable(node)) this.writeTable(node);
    else if (this.syntax === "markdown" && node.matches("ol, ul")) this.writeList(node, depth);
    else for (const child of node.childNodes) this.visit(child, depth + Number(node.matches("ol, ul")));

    if (node.matches("li")) this.prefix = "";
    this.breaks = Math.max(this.breaks, breaks);
  }

  private startItem(item: Element, depth: number): void {
    if (this.syntax !== "markdown") {
      this.prefix = `${"  ".repeat(Math.max(0, depth - 1))}${marker(item)} `;
      return;
    }

    // Markdown would renumber a list that does not count up, so its markers become text, as letters do.
    const label: string = item.matches("ol[reversed] > li") ? marker(item).replace(".", "\\.") : marker(item);
    const isListMarker: boolean = /^(-|\d+\.)$/.test(label);
    this.prefix = `${this.listIndent}${label} `;
    this.indent = isListMarker ? " ".repeat(this.prefix.length) : this.listIndent;
    if (isListMarker) this.afterList = false;
  }

  /** Aligns a list with the text of the item before it, which makes it a sublist in Markdown. */
  private writeList(list: Element, depth: number): void {
    const outer: string = this.listIndent;
    this.listIndent = this.indent;
    for (const child of list.childNodes) this.visit(child, depth + 1);

    this.indent = this.listIndent;
    this.listIndent = outer;
    this.afterList = true;
  }

  private writeTable(table: HTMLTableElement): void {
    if (table.caption) this.visit(table.caption, 0);

    const lines: string[] = tableLines(table, (cell: Element): string => this.textOf(cell));
    this.breaks = 2;
    this.write(lines.join(`\n${this.indent}`), true);
    this.breaks = 2;
  }

  private textOf(element: Element): string {
    const inner = new TextWriter(this.syntax, this.appearance);
    for (const child of element.childNodes) inner.visit(child, 1);
    return inner.text.trim();
  }

  private writeLink(link: Element, href: string): void {
    const label = this.textOf(link) || link.querySelector("img")?.alt;
    if (!label) return;

    const space = (pattern: RegExp): string => (pattern.test(link.textContent ?? "") ? " " : "");
    this.write(space(/^\s/) + linkText(label, href, this.syntax !== "plain") + space(/\s$/), false);
  }

  private write(data: string, preformatted: boolean): void {
    let words = preformatted ? data : data.replace(/\s+/g, " ");
    if (!preformatted && (this.breaks > 0 || this.text.slice(-1).trim() === "")) words = words.trimStart();
    if (!words) return;

    if (this.afterList) this.breaks = Math.max(this.breaks, 2);
    if (this.breaks > 0) this.prefix ||= this.indent;
    if (this.text && this.breaks > 0) this.text = this.text.trimEnd() + "\n".repeat(this.breaks);
    this.text += this.prefix + words;
    this.breaks = 0;
    this.afterList = false;
    this.prefix = "";
  }
}

interface HTMLPolicy {
  createHTML(html: string): string;
}

interface TrustedTypes {
  createPolicy(name: string, rules: HTMLPolicy): HTMLPolicy;
}

/** Parses HTML into a document that runs and loads nothing. Its nodes are only read, and must never enter the page. */
function parseInert(html: string): Document {
  const { trustedTypes } = window as { trustedTypes?: TrustedTypes };
  const policy = trustedTypes?.createPolicy("refdesk-paste", { createHTML: (): string => html });
  return new DOMParser().parseFromString(policy?.createHTML(html) ?? html, "text/html");
}

/** Converts pasted HTML whose plain text would change its meaning. It returns null for pastes that are left to the browser. */
export function pastedText(clipboard: DataTransfer, syntax: Syntax): string | null {
  const html = clipboard.getData("text/html");
  const plain = clipboard.getData("text/plain").replaceAll("\r\n", "\n").replaceAll("\u00a0", " ");
  const onlyURL = /^https?:\/\/\S+$/.test(plain);
  const onlyFiles = plain === "" && clipboard.files.length > 0;
  if (!html || onlyURL || onlyFiles) return null;

  const { body } = parseInert(html);
  const writer = new TextWriter(syntax, new Appearance(plain));
  writer.visit(body, 0);

  const needsMarkdown: boolean = [...body.querySelectorAll("table")].some(isDataTable) || /(^|\s)\\\\\w/.test(plain);
  const differs =
    (syntax === "markdown" && needsMarkdown) || writer.droppedHidden || body.querySelector("a[href], li") !== null;
  return differs && writer.text ? writer.text : null;
}
