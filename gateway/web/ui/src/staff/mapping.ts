// SPDX-License-Identifier: Apache-2.0

// Updates the preview of an import whenever its mapping changes.

/** Posts a form. Unlike readPage, it also resolves to a page with a validation error. */
function preview(form: HTMLFormElement): Promise<Document | null> {
  const body = new FormData(form);
  const fields = new URLSearchParams();
  body.forEach((value, name) => {
    if (name.startsWith("value-") && value === "") return;
    if (typeof value === "string") fields.append(name, value);
  });

  return new Promise((resolve) => {
    const request = new XMLHttpRequest();
    request.open("POST", form.getAttribute("data-mapping") ?? "");
    request.responseType = "document";
    request.onloadend = () => resolve(request.responseXML);
    request.send(form.enctype === "multipart/form-data" ? body : fields);
  });
}

/** Replaces the parts that depend on the mapping, keeping the focus and what the server doesn't store. */
function show(page: Document): void {
  const focused = document.activeElement?.id ?? "";
  for (const part of document.querySelectorAll("[data-mapping-part]")) {
    const fresh = page.getElementById(part.id);
    if (!fresh || fresh.isEqualNode(part)) continue;

    for (const input of part.querySelectorAll("input[id]")) page.getElementById(input.id)?.replaceWith(input);
    const top = part.scrollTop;
    part.replaceChildren(...fresh.childNodes);
    part.scrollTop = top;
  }
  document.getElementById(focused)?.focus({ preventScroll: true });
}

function watch(form: HTMLFormElement): void {
  const previewButton = (): HTMLElement | null => form.querySelector("[value=try]");
  let changes = 0;
  let previewClicked = false;

  // One request at a time, so that the server stores the latest mapping last.
  const update = async (): Promise<void> => {
    changes++;
    if (form.hasAttribute("aria-busy")) return;

    form.setAttribute("aria-busy", "true");
    let page: Document | null = null;
    for (let sent = 0; sent !== changes;) {
      sent = changes;
      page = await preview(form);
    }
    form.removeAttribute("aria-busy");

    if (page?.querySelector("[data-mapping-part]")) show(page);
    else form.requestSubmit(previewButton()); // shows the error or the password prompt

    // A refusal or an open question stands above the mapping, usually out of sight of the button.
    if (previewClicked) form.querySelector<HTMLElement>(".error, select:invalid")?.focus();
    previewClicked = false;
  };

  form.addEventListener("change", ({ target }) => {
    const type = target instanceof HTMLInputElement ? target.type : "";
    if (type === "file") form.querySelector("[data-mapping-part]")?.replaceChildren();
    if (type !== "text") void update();
  });

  form.addEventListener("click", (event) => {
    const button = event.target instanceof Element ? event.target.closest<HTMLButtonElement>(".suggested") : null;
    const select = button?.closest("tr")?.querySelector("select");
    if (!button || !select) return;

    event.preventDefault();
    select.value = button.value;
    select.focus();
    for (const type of ["input", "change"]) select.dispatchEvent(new Event(type, { bubbles: true }));
  });

  // Loading the preview as a page would clear the file input.
  form.addEventListener("click", (event) => {
    if (event.target !== previewButton() || !form.querySelector("[type=file]:valid")) return;

    event.preventDefault();
    previewClicked = true;
    void update();
  });

  // The counts beside the button are out of date until the update arrives.
  form.addEventListener("submit", (event) => {
    if (!form.hasAttribute("aria-busy")) return;
    event.preventDefault();
    event.stopPropagation();
  });
}

export function watchMappings(): void {
  document.querySelectorAll<HTMLFormElement>("form[data-mapping]").forEach(watch);
}
