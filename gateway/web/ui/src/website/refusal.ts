// SPDX-License-Identifier: Apache-2.0

/** Says why the desk refuses this page, and what to do. A file has no origin that it could allow. */
export function whyRefused(): string {
  return location.protocol === "file:"
    ? "this page is a file. Open it through a web server."
    : `${location.origin} is not one of the desk's sites. A lead can add it on the Widget page.`;
}
