// SPDX-License-Identifier: Apache-2.0

// Icons and avatars for scripts. icon.go builds the same markup for templates.

import { make } from "../shared/dom";

const svgNamespace = "http://www.w3.org/2000/svg";

/** Returns a decorative icon from the sprite in icons.part.html. */
export function icon(name: string, ...classes: string[]): SVGSVGElement {
  const use = document.createElementNS(svgNamespace, "use");
  use.setAttribute("href", `#i-${name}`);

  const svg = document.createElementNS(svgNamespace, "svg");
  svg.setAttribute("class", ["icon", ...classes].join(" "));
  svg.setAttribute("aria-hidden", "true");
  svg.append(use);
  return svg;
}

/** Returns a decorative circle with a person's initials. Staff get the class "teal". */
export function avatar(name: string, ...classes: string[]): HTMLSpanElement {
  const [first = "", ...rest] = Array.from(name.matchAll(/(\p{L})\S*/gu), (word) => word[1]);
  const letters = (first + (rest.at(-1) ?? "")).toUpperCase();

  const circle = make("span", ["avatar", ...classes].join(" "));
  circle.setAttribute("data-initials", letters);
  circle.setAttribute("aria-hidden", "true");
  if (!letters) circle.append(icon("user"));
  else if (!circle.classList.contains("teal"))
    circle.classList.add((letters.codePointAt(0) ?? 0) % 2 ? "plum" : "blue");
  return circle;
}
