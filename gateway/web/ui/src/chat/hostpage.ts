// SPDX-License-Identifier: Apache-2.0

// Messages to and from the library's page around the frame. That page learns only that the chat is listening until it has said hello from
// an origin that the desk lists, and answers go to that origin only. Its messages are untrusted: of its address only origin, path and the
// parameters that an admin has named are kept.

import { listed } from "../shared/sites";
import { setup } from "./texts";

export type HostMessage =
  | { type: "listening" } // asks for a hello, which would otherwise wait for the last picture to load
  | { type: "ready"; sites?: string[] } // the library's own, to which a chat can go along
  | { type: "here" } // answers a repeated hello
  | { type: "close" }
  | { type: "open" } // the start form offers a chat
  | { type: "unread"; n: number; notice?: string } // notice: an unseen change of state
  | { type: "started" }
  | { type: "ended" }
  | { type: "code"; code: string } // for the next link to another of those sites
  | { type: "arrived"; ok: boolean }; // whether the code that the page came with has brought a chat

export class HostPage {
  pageURL = "";
  pageTitle = "";
  visible = window.parent === window;
  fields: Record<string, string> = {}; // what the page says about itself, such as the record that it shows
  invited = false; // the patron came through the proactive invitation
  stored = false; // the page has stored that it showed an invitation
  /** Is called when the frame is shown or hidden. If focus is true the patron has just opened it. */
  onVisibility: (shown: boolean, focus: boolean) => void = () => undefined;
  onHello: () => void = () => undefined;
  /** Is called with the hand-over code in the page's address, and the origin that the patron came from. */
  onArrival: (code: unknown, from: unknown) => void = () => undefined;
  /** Is called when the page has put its code into a link. */
  onSpent: () => void = () => undefined;
  origin = ""; // of the page, once it has said hello

  constructor() {
    if (window.parent === window) return;
    const sites = setup.sites ?? [];
    addEventListener("message", (m: MessageEvent<unknown>) => {
      const atAnyPort = m.origin.replace(/(:\d+)?$/, ":*"); // how the demo lists loopback pages
      const allowed = m.origin === location.origin || listed(sites, m.origin) || sites.includes(atAnyPort);
      if (m.source !== window.parent || !allowed) return;
      const said = m.data as Partial<Record<"refdesk" | "type" | "url" | "title" | "fields" | "focus" | "code" | "from" | "invited" | "stored", unknown>> | null;
      if (said?.refdesk !== 1) return;
      if (said.url) {
        this.pageURL = bareAddress(said.url);
        if (typeof said.title === "string") this.pageTitle = said.title.slice(0, 200);
        this.fields = fieldsOf(said.fields);
        this.invited = said.invited === true;
        this.stored = said.stored === true;
      }
      if (said.type === "hello" && !this.framed) {
        this.origin = m.origin;
        this.send({ type: "ready", sites: setup.websites ?? [] });
        this.onHello();
      } else if (said.type === "hello") {
        this.send({ type: "here" });
      } else if (said.type === "shown" || said.type === "hidden") {
        this.visible = said.type === "shown";
        this.onVisibility(this.visible, said.focus !== false); // buttons of earlier releases don't say it
      } else if (said.type === "arrive") this.onArrival(said.code, said.from);
      else if (said.type === "spent") this.onSpent();
    });
    window.parent.postMessage({ refdesk: 1, type: "listening" }, "*");
  }

  get framed(): boolean {
    return this.origin !== "";
  }

  send(what: HostMessage): void {
    if (this.origin) window.parent.postMessage({ refdesk: 1, ...what }, this.origin);
  }
}

function bareAddress(url: unknown): string {
  try {
    const u = new URL(String(url));
    const kept = new URLSearchParams((setup.parameters ?? []).flatMap((name) => u.searchParams.getAll(name).slice(0, 1).map((value) => [name, value])));
    const path = u.origin + u.pathname;
    u.search = kept.toString();
    if (u.protocol !== "https:" && u.protocol !== "http:") return "";
    return path.length + u.search.length <= 1000 ? path + u.search : path.slice(0, 1000);
  } catch {
    return "";
  }
}

const maxFields = 5;
const maxField = 2000; // as the desk takes them
const shortField = 200;

/** Reads the fields of a page: a list of JSON objects, of which the later ones count more. */
function fieldsOf(list: unknown): Record<string, string> {
  const out: Record<string, string> = {};
  for (const json of Array.isArray(list) ? list : []) {
    if (typeof json !== "string") continue;
    try {
      for (const [name, value] of Object.entries((JSON.parse(json) ?? {}) as Record<string, unknown>)) {
        const text = typeof value === "string" || typeof value === "number" ? String(value).trim() : "";
        if (text && name.trim()) out[name.trim().slice(0, 100)] = text.slice(0, maxField);
      }
    } catch {
      console.error("refdesk: the fields of this page are no JSON object: " + json);
    }
  }

  // Long values share one allowance, because the desk drops fields that do not fit beside the question.
  const fields = Object.entries(out).slice(0, maxFields);
  const share = maxField / (fields.filter(([, text]) => text.length > shortField).length || 1);
  return Object.fromEntries(fields.map(([name, text]) => [name, text.slice(0, share)]));
}
