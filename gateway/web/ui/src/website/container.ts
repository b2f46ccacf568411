// SPDX-License-Identifier: Apache-2.0

// Keeps one embed of each kind per container. Single-page sites run a script again when they render
// a view, and Turbo and htmx restore copies of the page on Back.

/** A copy, which no script controls, lacks this property, because only attributes are cloned. */
export type Embed = Element & { refdesk?: { script: HTMLScriptElement; options: string } };

/**
 * Inserts the element that create returns in place of a script, and gives it className. If the
 * container has one with the same options, that one stays instead, with whatever the patron typed.
 * One with other options stays only if its script does, as when a page lists two departments.
 */
export function embedOnce(script: HTMLScriptElement, className: string, options: string[], create: () => Embed): void {
  const inBody = document.body.contains(script);
  const container = inBody ? script.parentNode : document.body;
  const wanted = JSON.stringify(options);

  for (const other of document.querySelectorAll<Embed>(`.${className}[data-refdesk]`)) {
    const owner = other.refdesk;
    if (owner && other.parentNode !== container) continue;

    if (owner?.options === wanted) {
      owner.script = script;
      return;
    }
    if (!owner?.script.isConnected) other.remove();
  }

  const element = create();
  element.classList.add(className);
  element.toggleAttribute("data-refdesk", true);
  element.refdesk = { script, options: wanted };
  container?.insertBefore(element, inBody ? script : null);
}
