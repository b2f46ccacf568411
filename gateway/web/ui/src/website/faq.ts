// SPDX-License-Identifier: Apache-2.0

// The FAQ search for any page of the library: a search field in the place of its <script>, with answers as one types. It
// lives in a shadow root and stores nothing. Where scripts don't run the page has no such field.

import type { search } from "../../../../../cluster/desk/locale/en.json";
import { embedOnce } from "./container";
import { choose, type Languages } from "./language";
import { takesWhite } from "./launcher";
import { option, warnMisspelt } from "./options";
import { attachSettings, requestedDepartment } from "./settings";
import { addStyles } from "./styles";
import { warnInvalid } from "./warn";

type Texts = Partial<Record<string, string>> & Record<keyof typeof search, string>;

declare const __SEARCH_TEXTS__: Languages<Texts>;
const texts = __SEARCH_TEXTS__;

interface Hit {
  slug: string;
  question: string;
  snippet: string;
  lang?: string;
  dir?: string;
  language?: string; // name of the language, if it is another than the reader's
}

const pauseMs = 250;
const minChars = 2;

const css = `
:host{all:initial;display:block;color-scheme:light dark;--ink:#20292e;--muted:#56646b;--card:#fffefb;--edge:#8b948f;--line:#dedad0;--accent:#1d5c63;--on:#fff;--focus:#b3690a}
@media (prefers-color-scheme:dark){:host(.dark){--ink:#e7ebea;--muted:#a3b0b3;--card:#191f22;--edge:#6f7d82;--line:#313b3f;--accent:#7fc8c3;--on:#0d2326;--focus:#ffc069}}
form{box-sizing:border-box;max-inline-size:40rem;padding:16px;border:1px solid var(--line);border-radius:14px;background:var(--card);color:var(--ink);font:16px/1.5 system-ui,sans-serif}
label{display:block;margin-block-end:6px;font-weight:600}
.row{display:flex;gap:8px}
input{flex:1;min-inline-size:0;box-sizing:border-box;min-block-size:44px;padding:8px 12px;border:1px solid var(--edge);border-radius:8px;background:var(--card);color:inherit;font:inherit}
button{min-block-size:44px;padding:8px 16px;border:1px solid transparent;border-radius:8px;background:var(--accent);color:var(--on);font:inherit;font-weight:600;cursor:pointer}
:focus-visible{outline:3px solid var(--focus);outline-offset:2px}
p{margin:0}
.said{margin-block-start:12px;color:var(--muted);font-size:14px}
.said:empty{display:none}
.said a{white-space:nowrap}
ul{margin:0;padding:0;list-style:none}
li{padding-block:10px;border-block-end:1px solid var(--line)}
li:last-child{border:0;padding-block-end:0}
a{color:var(--accent);font-weight:600;text-underline-offset:.15em}
.language{padding:1px 6px;border:1px solid var(--line);border-radius:6px;color:var(--muted);font-size:13px}
li p{color:var(--muted);font-size:14px;overflow-wrap:anywhere}
@media (forced-colors:active){form,button{border:1px solid ButtonText}}`;

/** Logs a department that doesn't exist. The search itself ignores it. */
async function checkDepartment(origin: string, department: string): Promise<void> {
  try {
    const response = await fetch(`${origin}/api/v1/departments`, { credentials: "omit" });
    const ids = ((await response.json()) as { id: string }[]).map((d) => d.id);
    if (!ids.includes(department)) warnInvalid("department", department, ids.join(", "));
  } catch {
    // The search fails too, and says so.
  }
}

function start(script: HTMLScriptElement): void {
  warnMisspelt(script);
  const origin = new URL(script.src).origin;
  // A search box without ?for= takes these two from its attributes only, not from window.refdesk.
  const chosen = (name: "department" | "locale"): string => (requestedDepartment(script) === null ? (script.dataset[name] ?? "") : option(script, name));
  const department = chosen("department");
  const { tag, wish: lang } = choose(texts, chosen("locale"));
  const say = texts[tag]!;
  const found = (n: number) => (say["found:" + new Intl.PluralRules(tag).select(n)] ?? say.found).replace("{n}", String(n));
  const keep = `lang=${encodeURIComponent(lang)}` + (department ? `&department=${encodeURIComponent(department)}` : "");

  const make = <K extends keyof HTMLElementTagNameMap>(tag: K, text = "") => {
    const e = document.createElement(tag);
    e.textContent = text;
    return e;
  };
  const host = document.createElement("div");
  host.lang = tag;
  host.dir = say["dir"] ?? "";
  // Use dark colours only if the page around declares that it supports them.
  if (/dark/.test(getComputedStyle(document.documentElement).colorScheme)) host.className = "dark";
  const root = host.attachShadow({ mode: "open" });
  addStyles(root, css);

  // Enter opens the page with the answers, which works without scripts.
  const form = make("form");
  form.action = origin + "/faq";
  form.setAttribute("role", "search");
  const label = make("label", say.label);
  label.htmlFor = "q";
  const field = make("input");
  field.id = "q";
  field.name = "q";
  field.type = "search";
  field.dir = "auto";
  field.maxLength = 4000;
  field.autocomplete = "off";
  const row = make("div");
  row.className = "row";
  const button = make("button", say.go);
  const color = option(script, "color");
  if (color) {
    button.style.background = color;
    button.style.color = takesWhite(color) ? "#fff" : "#000";
  }
  row.append(field, button);
  const said = make("p");
  said.className = "said";
  said.setAttribute("role", "status");
  const list = make("ul");
  list.setAttribute("role", "list");
  for (const [name, value] of [["lang", lang], ["department", department]]) {
    if (!value) continue;
    const hidden = make("input");
    hidden.type = "hidden";
    hidden.name = name!;
    hidden.value = value;
    form.append(hidden);
  }
  form.append(label, row, said, list);
  root.append(form);

  let asked = "";
  let timer = 0;
  const link = (text: string, path: string) => {
    const a = make("a", text);
    a.href = origin + path;
    a.dir = "auto";
    return a;
  };
  const show = (text: string, hits: Hit[], ask: boolean) => {
    said.replaceChildren(text);
    if (ask) said.append(" ", link(say.ask, `/chat/${encodeURIComponent(department)}?lang=${encodeURIComponent(lang)}#${new URLSearchParams({ question: asked })}`));
    list.replaceChildren(
      ...hits.map((h) => {
        const item = make("li");
        const words = make("p", h.snippet);
        const title = link(h.question, `/faq/${encodeURIComponent(h.slug)}?${keep}`);
        title.dir = h.dir ?? "auto";
        words.dir = title.dir;
        if (h.lang) item.lang = h.lang;
        item.append(title);
        if (h.language) {
          const language = make("span", h.language);
          language.className = "language";
          item.append(" ", language);
        }
        item.append(words);
        return item;
      }),
    );
  };
  const search = async (text: string) => {
    if (text === asked) return;
    asked = text;
    if (Array.from(text).length < minChars) return show("", [], false);
    try {
      const body = JSON.stringify({ q: text, lang, department });
      const answer = await fetch(`${origin}/api/v1/faqs`, { method: "POST", headers: { "Content-Type": "application/json" }, body, credentials: "omit" });
      const got = (await answer.json()) as { answers: Hit[]; good: boolean; closest?: Hit[]; more?: Hit[]; indexing?: boolean; helpline?: string };
      if (text !== asked) return;
      if (got.more) got.answers.push(...got.more);
      if (!answer.ok) show(say.trouble, [], false);
      else if (got.helpline) show(got.helpline, got.closest ?? got.answers, true);
      else if (got.indexing) show(say.indexing, got.closest ?? [], true);
      else if (got.closest) show(say.closest, got.closest, true);
      else if (!got.good) show(say.none, [], true);
      else show(found(got.answers.length), got.answers, false);
    } catch {
      if (text === asked) show(say.trouble, [], false);
    }
  };
  field.addEventListener("input", () => {
    clearTimeout(timer);
    timer = window.setTimeout(() => void search(field.value.trim()), pauseMs);
  });
  if (department) field.addEventListener("input", () => void checkDepartment(origin, department), { once: true });
  embedOnce(script, "refdesk-search", [department, tag], () => host);
}

const script = document.currentScript;
if (script instanceof HTMLScriptElement) {
  attachSettings(script);
  if (script.isConnected && document.body?.contains(script)) start(script);
  else {
    // A script in the head has no place for a field: put it at the end of the page.
    const atEnd = () => {
      document.body.append(script);
      start(script);
    };
    if (document.readyState === "loading") addEventListener("DOMContentLoaded", atEnd);
    else atEnd();
  }
}
