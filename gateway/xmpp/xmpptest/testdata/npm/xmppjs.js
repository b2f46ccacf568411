// SPDX-License-Identifier: Apache-2.0
// A staff member's client on @xmpp/client. The address says how it connects: xmpp://, xmpps:// or wss://.

import { client, xml } from "@xmpp/client";
import { address, domain, obey, password, tell, user } from "./orders.js";

const xmpp = client({ service: address, domain, resource: "xmppjs", username: user, password, timeout: 30_000 });
xmpp.on("error", (/** @type {Error} */ e) => console.error(e));
xmpp.on("disconnect", () => tell("disconnected"));
xmpp.streamManagement.on("resumed", () => tell("resumed"));
xmpp.on("online", async (/** @type {object} */ at) => {
  await xmpp.send(xml("presence"));
  tell("online", { jid: String(at) });
});
xmpp.on("stanza", (/** @type {any} */ s) => {
  if (s.is("message") && s.getChild("body")) {
    tell("message", { jid: s.attrs.from, type: s.attrs.type ?? "normal", id: s.attrs.id, text: s.getChildText("body") });
  }
});
obey(
  {
    send: (o) => xmpp.send(xml("message", { to: o.jid, type: "chat", id: crypto.randomUUID() }, xml("body", {}, o.text))),
    enter: (o) => xmpp.send(xml("presence", { to: o.jid + "/" + o.text }, xml("x", { xmlns: "http://jabber.org/protocol/muc" }))),
  },
  () => xmpp.stop(),
);
xmpp.start().catch(console.error);
