// SPDX-License-Identifier: Apache-2.0

// Pasting from a web page or a document. The browser's plain text has neither links nor list numbers.

import { Appearance, isShownMedia, isSourceCode } from "./appearance";
import { keepNumbers } from "./numbering";
import { nestLists, removeRevisions } from "./office";
import { needsCodeBlock } from "./preformatted";
import { shiftNumbers } from "./superscript";
import { embedLink, embeds } from "./video";
import { headingLevels, type Syntax, TextWriter } from "./writer";

export type { Syntax };

export interface Paste {
  text: string | null; // null leaves the paste to the browser
  pictures: number; // how many were left out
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

/** Converts pasted HTML whose plain text would change its meaning. */
export function convertPaste(clipboard: DataTransfer, syntax: Syntax): Paste {
  const html = clipboard.getData("text/html");
  const plain = clipboard.getData("text/plain").replaceAll("\r\n", "\n").replaceAll("\u00a0", " ");
  const onlyFiles = plain === "" && clipboard.files.length > 0;
  if (!html || onlyFiles) return { text: null, pictures: 0 };

  const { body } = parseInert(html);
  const hadRevisions = removeRevisions(body);
  const hasEmbed = [...body.querySelectorAll(embeds)].some(
    (embed: Element): unknown => isShownMedia(embed) && embedLink(embed),
  );
  const onlyURL = /^https?:\/\/\S+$/.test(plain) && !hasEmbed;
  if (onlyURL && !hadRevisions) return { text: null, pictures: 0 };

  nestLists(body);
  const pictures = [...body.querySelectorAll("img")].filter(isShownMedia).length;

  const appearance = new Appearance(plain);
  const hadShiftedNumbers = shiftNumbers(body, appearance);

  // Source code is pasted as it is if it may be Markdown.
  const isCodeBlock = body.querySelector("pre") !== null && needsCodeBlock(plain || (body.textContent ?? ""));
  const toMarkdown = syntax === "markdown" && (isCodeBlock || hasEmbed || !isSourceCode(body));
  const writer = toMarkdown
    ? new TextWriter(syntax, appearance, headingLevels(body))
    : new TextWriter(syntax === "markdown" ? "formatted" : syntax, appearance);
  writer.visit(body, 0);

  const text = toMarkdown ? keepNumbers(writer.text) : writer.text;
  const plainMisleads =
    writer.droppedHidden || hasEmbed || hadShiftedNumbers || body.querySelector("a[href], li") !== null;
  const differs = plainMisleads || (toMarkdown && text.trim() !== plain.trim());
  return { text: hadRevisions || (differs && text) ? text : null, pictures };
}
