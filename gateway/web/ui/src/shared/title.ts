// SPDX-License-Identifier: Apache-2.0

// A staff page's title is its own text, after a prefix for the chats that wait. Two scripts set those, so the
// prefix is kept in the document.

const root: DOMStringMap = document.documentElement.dataset;

/** Replaces the page's own title, and keeps the prefix. */
export function setPageTitle(title: string): void {
  root.pageTitle = title;
  document.title = (root.titlePrefix ?? "") + title;
}

/** Replaces the prefix. */
export function setTitlePrefix(prefix: string): void {
  root.titlePrefix = prefix;
  setPageTitle(root.pageTitle ?? document.title);
}
