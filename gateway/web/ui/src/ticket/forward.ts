// SPDX-License-Identifier: Apache-2.0

// The Forward form.

import { Autosave, type Box, formContent } from "./autosave";

/** Sets up the form's draft, and the preview of what it includes. */
export function setUpForward(box: Box): void {
  box.form.addEventListener("change", (): void => {
    const included = formContent(box.form).getAll("include");
    for (const item of box.form.querySelectorAll<HTMLElement>("[data-item]")) {
      item.hidden = !included.includes(item.dataset.item ?? "");
    }
  });

  new Autosave({
    path: `${new URL(box.form.action).pathname}/kept`,
    boxes: [box],
    content: (): URLSearchParams => formContent(box.form),
    page: `/tickets/${box.text.dataset.answers}?forward=new`,
  });
}
