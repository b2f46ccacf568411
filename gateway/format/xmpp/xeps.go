// SPDX-License-Identifier: Apache-2.0

package xmpp

import "slices"

// Status says how much of an extension is implemented.
type Status string

// The statuses.
const (
	Complete Status = "complete" // everything that is relevant for a desk's staff
	Partial  Status = "partial"  // as described in Note
	Planned  Status = "planned"  // nothing yet, and nothing is announced
)

// Entity is a bit set of the kinds of entity that advertise a feature.
type Entity uint8

// The entities.
const (
	OnServer  Entity = 1 << iota // the accounts' domain
	OnAccount                    // a member of staff's own bare JID
	OnBot                        // the desk bot, and the domain of the chats
	OnChat                       // a chat's address
	OnUpload                     // the upload service
	OnRoom                       // the departments' rooms, and their domain
)

// Feature is a namespace with the entities that announce it.
type Feature struct {
	NS string
	On Entity
}

// XEP is an extension of XMPP.
type XEP struct {
	Number   int
	Name     string
	Version  string // the version that was implemented
	Status   Status
	Note     string
	Features []Feature
}

// XEPs returns the table of extensions, by number. Service discovery and docs/reference/xeps.md are
// generated from it. Features are announced unless their extension is Planned.
func XEPs() []XEP {
	everywhere := OnServer | OnAccount | OnBot | OnChat
	on := func(e Entity, ns ...string) (fs []Feature) {
		for _, n := range ns {
			fs = append(fs, Feature{n, e})
		}
		return fs
	}

	pubsub := on(OnAccount, NSPubSub)
	for _, f := range []string{
		"publish", "publish-options", "auto-create", "retrieve-items",
		"delete-items", "persistent-items", "filtered-notifications", "last-published",
		"subscribe", "create-nodes", "delete-nodes", "purge-nodes",
	} {
		pubsub = append(pubsub, Feature{NSPubSub + "#" + f, OnAccount})
	}

	return []XEP{
		{4, "Data Forms", "2.13.1", Partial, "In ad-hoc commands.", on(OnServer|OnBot|OnChat, NSForm)},
		{30, "Service Discovery", "2.5rc3", Complete, "", on(everywhere|OnUpload|OnRoom, NSDiscoInfo, NSDiscoItems)},
		{45, "Multi-User Chat", "1.35.1", Partial, "One room per department: members-only and semi-anonymous, with fixed nicknames and no private messages. Membership is managed on the staff pages.", on(OnRoom, NSMUC, NSMUC+"#stable_id")},
		{49, "Private XML Storage", "1.2", Complete, "", on(OnServer|OnAccount, NSPrivate)},
		{50, "Ad-Hoc Commands", "1.3.0", Complete, "On the bot, on every chat and on the domain.", on(OnServer|OnBot|OnChat, NSCommands)},
		{54, "vcard-temp", "1.2", Partial, "Each account can store a vCard. The bot and the chats have their own.", on(everywhere, NSVCard)},
		{59, "Result Set Management", "1.0", Partial, "For MAM: paging by ID, without counts.", on(OnAccount, NSRSM)},
		{60, "Publish-Subscribe", "1.28.0", Partial, "Only accounts' own nodes, as in XEP-0163: create, delete, purge, publish, retract and subscribe. Access models are fixed, and subscriptions outlast a deleted node.", pubsub},
		{66, "Out of Band Data", "1.5", Complete, "Carries file URLs in messages.", on(OnAccount|OnChat, NSOOB)},
		{82, "XMPP Date and Time Profiles", "1.1.1", Complete, "", nil},
		{84, "User Avatar", "1.1.4", Complete, "Visible to colleagues. Up to 48 KB.", nil},
		{85, "Chat State Notifications", "2.1", Complete, "", on(OnChat, NSChatStates)},
		{92, "Software Version", "1.1", Complete, "Colleagues' clients can also be queried by full JID, on any node.", on(OnServer|OnBot, NSVersion)},
		{114, "Jabber Component Protocol", "1.6", Complete, "Connects the desk to the library's own server.", nil},
		{115, "Entity Capabilities", "1.6.0", Complete, "", on(OnServer, NSCaps)},
		{128, "Service Discovery Extensions", "1.0.1", Complete, "", nil},
		{153, "vCard-Based Avatars", "1.1", Partial, "The avatar hash is forwarded in staff presence.", nil},
		{156, "Discovering Alternative XMPP Connection Methods", "1.4.0", Complete, "Served at /.well-known/host-meta on the desk's public URL.", nil},
		{160, "Best Practices for Handling Offline Messages", "1.0.1", Complete, "Offline messages carry their original timestamp.", on(OnServer, "msgoffline")},
		{163, "Personal Eventing Protocol", "1.2.2", Partial, "All staff see avatars, nicknames and public keys; everything else is private to the account.", nil},
		{172, "User Nickname", "1.1", Partial, "In messages from the desk, and as a PEP node of each account.", nil},
		{184, "Message Delivery Receipts", "1.4.0", Complete, "In a chat, a receipt means that the message has reached the patron's page. For a first answer in a background tab, it comes when the patron returns. Between staff, clients send them.", on(OnChat|OnBot, NSReceipts)},
		{191, "Blocking Command", "1.3", Partial, "The blocklist is always empty, and block requests are rejected.", on(OnServer, NSBlocking)},
		{198, "Stream Management", "1.6.3", Complete, "An acknowledged message is committed. A session can be resumed on the same node, within 5 minutes by default. Other nodes report which stanzas were handled.", nil},
		{199, "XMPP Ping", "2.0.1", Complete, "", on(everywhere|OnUpload|OnRoom, NSPing)},
		{202, "Entity Time", "2.0", Complete, "", on(OnServer|OnBot, NSTime)},
		{203, "Delayed Delivery", "2.0", Complete, "", nil},
		{223, "Persistent Storage of Private Data via PubSub", "1.1.1", Complete, "", nil},
		{245, "The /me Command", "1.0", Complete, "Shown as \"* Ana waves\" in the widget and on the staff pages.", nil},
		{249, "Direct MUC Invitations", "1.2", Complete, "", on(OnAccount, NSConference)},
		{280, "Message Carbons", "1.0.1", Complete, "", on(OnServer|OnAccount, NSCarbons)},
		{286, "Mobile Considerations on LTE Networks", "1.0.0", Partial, "", nil},
		{288, "Bidirectional Server-to-Server Connections", "1.0.1", Partial, "Only on outbound streams to push services, to receive their responses.", nil},
		{297, "Stanza Forwarding", "1.0", Complete, "In carbons and MAM results.", nil},
		{308, "Last Message Correction", "1.2.1", Complete, "Also works for messages to patrons. A correction may refer to an earlier correction. Correcting a message that was not sent counts as new input.", on(OnChat, NSCorrect)},
		{313, "Message Archive Management", "1.1.2", Complete, "An account's own messages and chats, and room history, within the retention period. A query returns the last seven days of chats, or one chat in full.", on(OnAccount|OnRoom, NSArchive, NSArchiveMore)},
		{333, "Displayed Markers", "1.0.0", Partial, "Accepted, and forwarded between staff. Reading a chat does not claim it.", nil},
		{334, "Message Processing Hints", "0.4.1", Partial, "Rings are marked no-store. Messages are marked no-permanent-store if the patron has opted out of a transcript.", nil},
		{352, "Client State Indication", "1.0.0", Partial, "Announced and accepted. Stanzas for inactive clients are not delayed, so that chats ring at once.", nil},
		{356, "Privileged Entity", "0.4.1", Partial, "Adds the bot and the chats to rosters if the library's server grants roster access.", nil},
		{357, "Push Notifications", "0.4.1", Partial, "Announced while the setting xmpp.push is on. One registration per device password, with an allowed service. Notifications have no content.", nil},
		{359, "Unique and Stable Stanza IDs", "0.7.0", Complete, "Messages carry their MAM ID. Forged IDs are removed.", on(OnAccount|OnRoom, NSStanzaID)},
		{363, "HTTP File Upload", "1.2.0", Complete, "A slot works on every node. Files sent to a chat go to the patron.", on(OnUpload, NSUpload)},
		{368, "SRV Records for XMPP over TLS", "1.1.0", Complete, "Direct TLS, with or without ALPN.", nil},
		{380, "Explicit Message Encryption", "0.4.0", Complete, "Forwarded between staff. The bot and the chats reply that they cannot read encrypted messages.", nil},
		{402, "PEP Native Bookmarks", "1.2.0", Complete, "The same bookmarks as in private storage.", on(OnAccount, "urn:xmpp:bookmarks:1#compat")},
		{410, "MUC Self-Ping", "1.1.0", Complete, "", on(OnRoom, NSMUC+"#self-ping-optimization")},
		{421, "Anonymous Unique Occupant Identifiers", "1.0.1", Complete, "", on(OnRoom, NSOccupant)},
		{424, "Message Retraction", "0.4.3", Complete, "Also works for messages to patrons, files and notes in chats, which are deleted from the transcript. Colleagues in the chat and the sender's other clients receive the retraction, combined with a correction, both live and through MAM. The version 0.3 syntax is also accepted.", on(OnAccount|OnChat, NSRetract, NSRetract0)},
		{428, "Fallback Indication", "0.2.1", Complete, "The fallback text of replies is removed. A body that is only fallback text is never sent to a patron.", nil},
		{444, "Message Reactions", "0.2.1", Partial, "A thumbs-up on a ring claims its chat. Reactions between staff are passed on. Patrons get none.", on(OnBot, NSReactions)},
		{461, "Message Replies", "0.2.1", Partial, "A reply to a ring claims its chat, or proposes to claim it and send the text. A reply to an internal note is held. A reply to one of the patron's older messages quotes its first words.", on(OnBot, NSReply)},
	}
}

// Features returns the namespaces that an entity announces, sorted.
func Features(on Entity) []string {
	var out []string
	for _, x := range XEPs() {
		for _, f := range x.Features {
			if x.Status != Planned && f.On&on != 0 {
				out = append(out, f.NS)
			}
		}
	}

	slices.Sort(out)
	return slices.Compact(out)
}
