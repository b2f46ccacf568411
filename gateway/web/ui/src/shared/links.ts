// SPDX-License-Identifier: Apache-2.0

// Finds URLs in plain text. links.go has the same rules for pages that the server renders.

const stop = '\\s<>"()\\[\\]“”„«»…、。〈-】〔-〛！（），．：；？،؛؟';
const group = `\\((?:[^${stop}]|\\([^${stop}]*\\))*\\)|\\[[^${stop}]*\\]`;
const segment = `<[\\w-]*:[^/@${stop}]*>`;

/** Returns each URL with its offset. A final apostrophe is included unless the text uses single quotes. */
export function findLinks(text: string): RegExpExecArray[] {
  const apostrophe = /(?:^|[\s(=:])'/.test(text) ? "" : "'?";
  const url = `https?://(?:[^${stop}]|${group}|${segment})*(?:[^${stop}'’.,;:!?]|${group})${apostrophe}`;
  return [...text.matchAll(new RegExp(url, "gi"))];
}
