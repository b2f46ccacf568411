// SPDX-License-Identifier: Apache-2.0

// Writes pasted HTML as the text of a field.

import { type Appearance, emphasisOf, isHidden, isShownMedia } from "./appearance";
import { bold, type Char, emphasise, isSpace, type Style, toChars } from "./emphasis";
import { marker } from "./listmarker";
import { escapeInline, escapeLineStart, markdownLink } from "./markdown";
import { codeBlockLines, hasLayout } from "./preformatted";
import { isDataTable, tabbedRows, tableLines } from "./table";
import { embedLink, embeds, thumbnailTarget } from "./video";

/** What a field's text may contain. A formatted reply has Markdown's links, but not its tables or escapes. */
export type Syntax = "plain" | "formatted" | "markdown";

const blocks = "div, li, tr, dt, dd, section, article, figure, header, footer";
const paragraphs = "p, h1, h2, h3, h4, h5, h6, blockquote, pre, table, dl, ol, ul";
const headings = "h1, h2, h3, h4, h5, h6, [role=heading], p.MsoTitle";

function headingLevel(heading: Element): number {
  if (heading.matches(".MsoTitle")) return 0;
  return Number(heading.getAttribute("aria-level") ?? heading.tagName.slice(1)) || 2;
}

/** Returns the levels of the headings in a paste, highest first. */
export function headingLevels(body: Element): number[] {
  return [...new Set([...body.querySelectorAll(headings)].map(headingLevel))].sort();
}

/** Plain text would give the address twice, so there it need not be spelled alike. */
function showsOwnURL(label: string, target: string, syntax: Syntax): boolean {
  const prefix = syntax === "plain" ? /^(https?:\/\/)?(www\.)?/i : /^https?:\/\//i;
  const bare = (text: string): string => text.replace(prefix, "").replace(/\/$/, "");
  return bare(label) === bare(target);
}

/** Writes a link as markup where the syntax has it, and otherwise with its URL after its text. */
function linkText(label: string, plainLabel: string, href: string, syntax: Syntax): string {
  const url = href.replace(/[\s<>"]/g, encodeURIComponent);
  const target = url.replace(/^mailto:/i, "");

  if (showsOwnURL(plainLabel, target, syntax)) return target;
  const isMarkup = syntax === "markdown" || (syntax === "formatted" && !/[[\]\n]/.test(label));
  return isMarkup ? markdownLink(label, url) : `${label} <${target}>`;
}

export class TextWriter {
  droppedHidden = false;
  private readonly chars: Char[] = [];
  private heading: Element | null = null; // in Markdown, the heading that is being written
  private inline: boolean = false; // the text is a cell or a link's label, where Markdown has no blocks
  private breaks = 0; // line breaks before the next word
  private prefix = ""; // a list marker that waits for its item's first word
  private indent: string = ""; // in Markdown, where the current list item's text starts
  private listIndent: string = ""; // in Markdown, where the current list's markers start
  private startsList: boolean = false; // in Markdown, the current list has no text yet
  private afterList: boolean = false; // in Markdown, more text would continue a list's last item

  /** levels is the result of headingLevels. Without it, headings become bold text. */
  constructor(
    private readonly syntax: Syntax,
    private readonly appearance: Appearance,
    private readonly levels: number[] = [],
  ) {}

  get text(): string {
    return emphasise(this.chars);
  }

  visit(node: Node, depth: number): void {
    if (node instanceof Text && this.appearance.shows(node)) this.writeText(node);
    else if (node instanceof Element && !isHidden(node)) this.writeElement(node, depth);
    else if (!(node instanceof Comment) && node.nodeName !== "STYLE" && node.textContent?.trim())
      this.droppedHidden = true;
  }

  private writeText(node: Text): void {
    const keepsLines = this.appearance.keepsLines(node);
    for (const part of keepsLines ? node.data.split(/(\n+)/) : [node.data]) {
      if (keepsLines && part.startsWith("\n")) this.breaks = Math.max(this.breaks, part.length);
      else if (this.syntax === "markdown") this.writeMarkdown(part, node.parentElement);
      else this.write(part, keepsLines);
    }
  }

  private writeMarkdown(data: string, parent: Element | null): void {
    const startsLine = this.breaks > 0 || this.chars.length === 0;
    const escaped = escapeInline(data);
    const text = startsLine && !this.heading ? escapeLineStart(escaped.trimStart()) : escaped;

    let style: Style = emphasisOf(parent);
    if (this.heading) style &= ~bold;
    else if (parent?.closest(headings)) style |= bold;
    this.write(text, false, style);
  }

  private writeElement(node: Element, depth: number): void {
    const paragraphBreaks = depth > 0 ? 1 : 2;
    const breaks = node.matches(paragraphs) ? paragraphBreaks : Number(node.matches(blocks));
    this.breaks = node.matches("br") ? this.breaks + 1 : Math.max(this.breaks, breaks);
    if (node.matches("li")) this.startItem(node, depth);
    if (node.matches(":is(td, th):not(:first-child)")) this.append("\t");
    if (node.matches(headings) && depth === 0 && this.levels.length > 0) this.startHeading(node);

    const href = node.matches("a") ? (node.getAttribute("href")?.trim() ?? "") : "";
    const isPhoneLink = this.syntax === "markdown" && /^tel:/i.test(href);
    if (isPhoneLink || /^(https?:\/\/|mailto:)/i.test(href)) this.writeLink(node, href);
    else if (this.syntax === "markdown" && isDataTable(node)) this.writeTable(node);
    else if (isDataTable(node)) this.writePlainTable(node, depth);
    else if (this.syntax === "markdown" && node.matches("ol, ul")) this.writeList(node, depth);
    else if (this.syntax === "markdown" && node.matches("pre")) this.writePreformatted(node, depth);
    else if (node.matches(embeds)) this.writeEmbed(node);
    else for (const child of node.childNodes) this.visit(child, depth + Number(node.matches("ol, ul")));

    if (node.matches("li") || node === this.heading) this.prefix = "";
    this.breaks = Math.max(this.breaks, node === this.heading ? 2 : breaks);
    if (node === this.heading) this.heading = null;
  }

  /** The paste's highest heading gets the top level, as with the editor's Heading button. */
  private startHeading(heading: Element): void {
    this.heading = heading;
    this.breaks = 2;
    this.prefix = `${"#".repeat(Math.min(3, this.levels.indexOf(headingLevel(heading)) + 1))} `;
  }

  private startItem(item: Element, depth: number): void {
    if (this.syntax !== "markdown") {
      this.prefix = `${"  ".repeat(Math.max(0, depth - 1))}${marker(item)} `;
      return;
    }

    // Markdown has no lists that count down, so their markers become text, as letters do.
    const label: string = item.matches("ol[reversed] > li")
      ? marker(item).replace(".", "\\.")
      : escapeInline(marker(item));
    const isListMarker: boolean = /^(-|\d+\.)$/.test(label);
    this.prefix = `${this.listIndent}${this.inline && label === "-" ? "•" : label} `;
    this.indent = isListMarker ? " ".repeat(this.prefix.length) : this.listIndent;
    if (isListMarker) this.afterList = false;
  }

  /** Aligns a list with the text of the item before it, which makes it a sublist in Markdown. */
  private writeList(list: Element, depth: number): void {
    const outer: string = this.listIndent;
    this.listIndent = this.indent;
    this.startsList = true;
    for (const child of list.childNodes) this.visit(child, depth + 1);

    this.indent = this.listIndent;
    this.listIndent = outer;
    this.afterList = true;
  }

  private writeTable(table: HTMLTableElement): void {
    if (table.caption) this.visit(table.caption, 0);

    const lines: string[] = tableLines(table, (cell: Element): string => this.indentedTextOf(cell));
    this.breaks = 2;
    this.writeBlock(lines);
    this.breaks = 2;
  }

  /** Keeps each row on one line if it can, although Word wraps the text of every cell in a paragraph. */
  private writePlainTable(table: HTMLTableElement, depth: number): void {
    const rows: string[] | null = tabbedRows(table, (cell: Element): string => this.textOf(cell));
    if (!rows) {
      for (const child of table.childNodes) this.visit(child, depth);
      return;
    }

    if (table.caption) this.visit(table.caption, depth);
    this.breaks = Math.max(this.breaks, 1);
    this.droppedHidden ||= [...table.querySelectorAll("thead, tbody, tfoot, tr, th, td")].some(isHidden);
    this.write(rows.join("\n"), true);
  }

  /** Writes a code block if the spaces matter. Otherwise it writes ordinary lines, which keep links and emphasis. */
  private writePreformatted(pre: Element, depth: number): void {
    const text: string = this.indentedTextOf(pre, "plain").replaceAll("\u00a0", " ");
    if (!hasLayout(text) || this.heading) for (const child of pre.childNodes) this.visit(child, depth);
    else if (this.inline) this.write(escapeInline(text), true);
    else this.writeBlock(codeBlockLines(text));
  }

  private writeBlock(lines: string[]): void {
    // A block can share its first line with a list marker, but not with a letter that stands for one.
    if (this.prefix.length > this.indent.length) {
      this.write(" ", true);
      this.breaks = 1;
    }
    this.write(lines.join(`\n${this.indent}`), true);
  }

  /** Returns the content of an element, including the indentation of its first line. */
  private indentedTextOf(element: Element, syntax: Syntax = this.syntax): string {
    const inner = new TextWriter(syntax, this.appearance);
    inner.heading = this.heading;
    inner.inline = true;
    for (const child of element.childNodes) inner.visit(child, 1);

    this.droppedHidden ||= inner.droppedHidden;
    return inner.text.trimEnd();
  }

  private textOf(element: Element, syntax: Syntax = this.syntax): string {
    return this.indentedTextOf(element, syntax).trimStart();
  }

  private writeLink(link: Element, href: string): void {
    const alt = link.querySelector("img")?.alt ?? "";
    const label = this.textOf(link) || (this.syntax === "markdown" ? escapeInline(alt) : alt);
    if (!label) {
      const video = thumbnailTarget(link, href);
      if (video) this.writeOnOwnLine(linkText(video, video, video, this.syntax));
      return;
    }

    const space = (pattern: RegExp): string => (pattern.test(link.textContent ?? "") ? " " : "");
    const text = linkText(label, this.textOf(link, "plain") || alt, href, this.syntax);
    this.write(space(/^\s/) + text + space(/\s$/), false);
  }

  /** Writes an embedded video or page as a link, since text cannot show it. */
  private writeEmbed(embed: Element): void {
    const link = embedLink(embed);
    if (!link || !isShownMedia(embed)) return;

    const label = this.syntax === "markdown" ? escapeInline(link.title) : link.title;
    this.writeOnOwnLine(linkText(label, link.title, link.url, this.syntax));
  }

  private writeOnOwnLine(text: string): void {
    this.breaks = Math.max(this.breaks, 1);
    this.write(text, false);
    this.breaks = 1;
  }

  private append(text: string, style: Style = 0): void {
    for (const char of toChars(text, style)) this.chars.push(char);
  }

  private endLine(): void {
    while (this.chars.length > 0 && isSpace(this.chars.at(-1))) this.chars.pop();
    this.append("\n".repeat(this.syntax === "markdown" ? Math.min(2, this.breaks) : this.breaks));
  }

  private write(data: string, preformatted: boolean, style: Style = 0): void {
    let words = preformatted ? data : data.replace(/\s+/g, " ");
    if (!preformatted && (this.breaks > 0 || isSpace(this.chars.at(-1)))) words = words.trimStart();
    if (!words) return;

    // Directly below text, only the number 1 starts a list.
    const startsMidway = this.startsList && /^ *(?!1\.)\d+\. $/.test(this.prefix);
    if (this.afterList || startsMidway) this.breaks = Math.max(this.breaks, 2);
    if (this.breaks > 0) this.prefix ||= this.indent;
    if (this.chars.length > 0 && this.breaks > 0) this.endLine();
    this.append(this.prefix);
    this.append(words, style);
    this.breaks = 0;
    this.startsList = false;
    this.afterList = false;
    this.prefix = "";
  }
}
