// SPDX-License-Identifier: Apache-2.0

// The Widget page: updates the preview while the form is edited and, for users who cannot save it,
// the embed codes. The server generates the same codes in widget_code.go.

import { $, setText } from "../shared/dom";
import { Bubble } from "../website/bubble";
import { dress, launcher, ownColor } from "../website/launcher";

const form = $<HTMLFormElement>("widget");
const { url = "", library = "", heading = "" } = form.dataset;
const defaults: Record<string, string> = { color: ownColor, side: "right", offset: "28" };

const logoImage = $<HTMLImageElement>("preview-logo");
const savedLogo = logoImage.getAttribute("src") ?? "";
let chosenLogo = ""; // data URL of a file that has yet to be saved

const preview = launcher({});
const bubble = new Bubble(preview, (accepted) => accepted && $("try").click());

const escapes: Record<string, string> = { "&": "&amp;", '"': "&#34;", "'": "&#39;", "<": "&lt;", ">": "&gt;" };
const escapeHTML = (text: string) => text.replace(/[&"'<>]/g, (c) => escapes[c] ?? c);

const value = (name: string) => String(new FormData(form).get(name) ?? "").trim();
const translated = (key: string) => $<HTMLSelectElement>("language").selectedOptions[0]?.dataset[key] ?? "";
const buttonText = () => value("text") || translated("name");
const invites = () => Number(value("invite")) > 0;

function scriptTag(file: string, options: Record<string, string>): string {
  const attributes = Object.entries(options)
    .filter(([name, text]) => text && text !== defaults[name])
    .map(([name, text]) => ` data-${name}="${escapeHTML(text)}"`);
  return `<script src="${escapeHTML(url)}/${file}"${attributes.join("")} async></script>`;
}

function updateCodes(): void {
  if (form.method === "post") return; // the codes refer to the saved settings

  const department = value("department");
  const locale = value("language");
  const chat = `${url}/chat/${encodeURIComponent(department)}${locale && `?lang=${locale}`}`;
  const noscript = `\n<noscript><a href="${escapeHTML(chat)}">${escapeHTML(buttonText())}</a></noscript>`;
  const button = scriptTag("widget.js", {
    department,
    text: value("text"),
    color: value("color"),
    side: value("side"),
    offset: value("offset"),
    locale,
    ...(invites() && { invite: value("invite"), "invite-text": value("invite_text") }),
  });

  setText($("code"), button + noscript);
  setText($("inline-code"), scriptTag("inline.js", { department, locale }) + noscript);
  setText($("search-code"), scriptTag("faq.js", { department, color: value("color"), locale }));
}

function updatePreview(): void {
  dress(preview, { color: value("color"), side: value("side") });
  setText(preview.label, buttonText());

  const title = value("text") || heading;
  setText($("preview-heading"), title);
  setText($("preview-library"), title.includes(library) ? "" : library);
  $("preview-header").style.background = value("color");
  $("preview-header").style.color = preview.layer.style.getPropertyValue("--ink");

  const logo = chosenLogo || (value("remove_logo") ? "" : savedLogo);
  logoImage.hidden = !logo;
  if (logo) logoImage.src = logo;

  bubble.element.hidden = true;
  if (!invites()) return;

  const texts = { text: translated("text"), online: translated("status"), yes: translated("yes"), no: translated("no"), dir: translated("dir") };
  bubble.show({ texts, message: value("invite_text") || texts.text, library: library || heading, logo });
}

function previewLogo(file: File | undefined): void {
  chosenLogo = "";
  if (!file) return;

  const reader = new FileReader();
  reader.addEventListener("load", () => {
    chosenLogo = String(reader.result);
    updatePreview();
  });
  reader.readAsDataURL(file);
}

$("preview").append(preview.host);
$("preview-box").hidden = false;
preview.button.addEventListener("click", () => $("try").click());

const logoField = form.querySelector<HTMLInputElement>("#logo");
logoField?.addEventListener("input", () => previewLogo(logoField.files?.[0]));
form.addEventListener("input", () => {
  updateCodes();
  updatePreview();
});

const departmentField = $<HTMLSelectElement>("department");
departmentField.addEventListener("change", () => {
  const chosen = departmentField.value;
  departmentField.value = value("department"); // in case unsaved changes cancel the navigation
  location.assign(`/widget?department=${encodeURIComponent(chosen)}#department`);
});

updateCodes();
updatePreview();
