// SPDX-License-Identifier: Apache-2.0

// Finds URLs in plain text. links.go has the same rules for pages that the server renders.

const stop = '\\s<>"()\\[\\]“”„«»…、。〈-】〔-〛！（），．：；？،؛؟';
const group = `\\((?:[^${stop}]|\\([^${stop}]*\\))*\\)|\\[[^${stop}]*\\]`;
const segment = `<[\\w-]*:[^/@${stop}]*>`;
const host = `(?:[^${stop}/?#'’]|${group}|${segment})*`;
const path = `[/?#](?:[^${stop}]|${group}|${segment})*`;
const last = `(?:[^${stop}'’.,;:!?]|${group})`;

/**
 * Returns each URL with its offset. An apostrophe ends a host name. One at the end of a path is included
 * unless the text uses single quotes.
 */
export function findLinks(text: string): RegExpExecArray[] {
  const apostrophe = /(?:^|[\s(=:])'/.test(text) ? "" : "'?";
  const start = `(?:https?://|\\bwww\\.[^./@'’${stop}]+\\.)`;
  const url = `${start}${host}(?:(?:${path}${last}|[/#])${apostrophe}|${last})`;
  return [...text.matchAll(new RegExp(url, "gi"))].filter((m) => !isPartOfName(text.charAt(m.index - 1), m[0]));
}

/** Reports whether a match is a "www." within an email address, a host name or a path. */
function isPartOfName(previous: string, match: string): boolean {
  return /^www/i.test(match) && (/[@./\\-]/.test(previous) || /^[^/?#]*@/.test(match));
}

/** Returns the URL for a match of findLinks. */
export function linkTarget(match: string): string {
  return /^www/i.test(match) ? `https://${match}` : match;
}
