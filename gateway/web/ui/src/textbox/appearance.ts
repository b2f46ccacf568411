// SPDX-License-Identifier: Apache-2.0

// How copied HTML looked on its page. Chromium and office programs put the styles inline. Firefox does
// not, so the clipboard's plain text serves as a second source.

import { bold, italic, type Style, struck } from "./emphasis";
import { embeds } from "./video";

const neverShown = "script, style, title, template, noscript, [hidden]";
const screenReaderOnly = ".sr-only, .visually-hidden, .screen-reader-text, .unseen";
const zero = /^0(\.0+)?[a-z%]*$/;

/** Returns an inline style. The Content Security Policy leaves Element.style empty. name is a pattern. */
export function style(element: Element, name: string): string {
  const declarations = element.getAttribute("style")?.toLowerCase() ?? "";
  const found = [...declarations.matchAll(new RegExp(`(?:^|;)\\s*(?:${name})\\s*:([^;!]*)`, "g"))];
  return found.at(-1)?.[1]?.trim() ?? "";
}

/** Returns an inline style of an element, or else of its nearest ancestor that has it. */
export function inherited(element: Element | null, name: string): string {
  if (!element) return "";

  const own = style(element, name);
  return own && own !== "inherit" ? own : inherited(element.parentElement, name);
}

/** Reports whether an element gets its height from its padding, as the frame around a responsive video does. */
function isVideoFrame(element: Element): boolean {
  const [top = "", , bottom = top] = style(element, "padding").split(/\s+/);
  const paddings = [top, bottom, style(element, "padding-top"), style(element, "padding-bottom")];
  const isTall = paddings.some(
    (padding: string): boolean => padding.startsWith("calc") || Number.parseFloat(padding) > 25,
  );
  return isTall && element.querySelector(embeds) !== null;
}

/** Reports whether an element and all its content were invisible. */
export function isHidden(element: Element): boolean {
  const tiny = (name: string): boolean => zero.test(style(element, name)) || style(element, name) === "1px";
  const collapsed =
    style(element, "overflow") === "hidden" && ["width", "height", "max-height"].some(tiny) && !isVideoFrame(element);
  const clipped = /^(rect\(([01](px)?[, ]*){4}\)|inset\((50|100)%\))$/.test(style(element, "clip|clip-path"));
  const offScreen = ["left", "top", "text-indent"].some(
    (name: string): boolean => Number.parseFloat(style(element, name)) <= -999,
  );
  const removed = style(element, "display") === "none" || style(element, "mso-hide") === "all";
  const transparent = zero.test(style(element, "opacity"));

  return (
    collapsed || clipped || offScreen || removed || transparent || element.matches(`${neverShown}, ${screenReaderOnly}`)
  );
}

/** Returns the emphasis of an element's text. An inline style overrides the tag, as in Google Docs' outer b. */
export function emphasisOf(element: Element | null): Style {
  if (!element) return 0;

  const outer = emphasisOf(element.parentElement);
  const has = (emphasis: Style, name: string, on: RegExp, tags: string): Style => {
    const value = style(element, name);
    if (value && value !== "inherit") return on.test(value) ? emphasis : 0;
    return element.matches(tags) ? emphasis : outer & emphasis;
  };

  return (
    has(bold, "font-weight", /^(bold|[6-9]\d\d)/, "b, strong") |
    has(italic, "font-style", /^(italic|oblique)/, "i, em, cite") |
    has(struck, "text-decoration|text-decoration-line", /line-through/, "s, strike, del") |
    (outer & struck) // a child cannot turn it off
  );
}

/** Reports whether a paste comes from a code editor or a code block, whose styles are only highlighting. */
export function isSourceCode(body: Element): boolean {
  if (body.querySelector("p, h1, h2, h3, h4, h5, h6, li, table, a[href], [id^=docs-internal-guid]")) return false;

  const isCode = (element: Element | null): boolean =>
    Boolean(element?.closest("pre, code")) ||
    inherited(element, "white-space") === "pre" ||
    inherited(element, "font-family").includes("monospace");

  const texts = body.ownerDocument.createTreeWalker(body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const { textContent, parentElement } = texts.currentNode;
    if (textContent?.trim() && !parentElement?.matches(neverShown) && !isCode(parentElement)) return false;
  }
  return true;
}

/** Reports whether neither an element nor any of its ancestors was hidden. */
export function isVisible(element: Element | null): boolean {
  return element === null || (!isHidden(element) && isVisible(element.parentElement));
}

/** Reports whether an image, frame or video was visible, and more than a tracking pixel. */
export function isShownMedia(media: Element): boolean {
  return isVisible(media) && !/^[01]$/.test(media.getAttribute("width") ?? "");
}

function letters(text: string): string {
  return text
    .normalize("NFKD")
    .toUpperCase()
    .replace(/[^\p{L}\p{N}]/gu, "");
}

export class Appearance {
  private readonly letters: string;

  /** plain is the clipboard's plain text, or "" if it has none. */
  constructor(private readonly plain: string) {
    this.letters = letters(plain);
  }

  shows(text: Text): boolean {
    const parent = text.parentElement;
    if (/hidden|collapse/.test(inherited(parent, "visibility")) || zero.test(inherited(parent, "font-size")))
      return false;
    return this.plain === "" || this.letters.includes(letters(text.data));
  }

  /** Reports whether the line breaks in a text were displayed, as opposed to formatting the HTML source. */
  keepsLines(text: Text): boolean {
    const parent = text.parentElement;
    if (parent?.closest("pre") || /^(pre|break-spaces)/.test(inherited(parent, "white-space|white-space-collapse")))
      return true;

    const copiedWithBreaks = (node: Node | null): boolean => {
      const content = node?.textContent?.replaceAll("\u00a0", " ").trim() ?? "";
      return content.includes("\n") && this.plain.includes(content);
    };
    return text.data.includes("\n") && (copiedWithBreaks(text) || copiedWithBreaks(parent));
  }
}
