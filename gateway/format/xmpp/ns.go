// SPDX-License-Identifier: Apache-2.0

// Package xmpp holds what the XMPP packages share: JIDs, namespaces, stanza builders, adapters for
// mellium's types, and the table of XEPs from which service discovery and the documentation are
// generated. It does no I/O. gateway/xmpp/DESIGN.md gives an overview.
package xmpp

// Namespaces of RFC 6120 and RFC 6121.
const (
	NSClient       = "jabber:client"
	NSStream       = "http://etherx.jabber.org/streams"
	NSStreamErrors = "urn:ietf:params:xml:ns:xmpp-streams"
	NSStanzas      = "urn:ietf:params:xml:ns:xmpp-stanzas"
	NSStartTLS     = "urn:ietf:params:xml:ns:xmpp-tls"
	NSSASL         = "urn:ietf:params:xml:ns:xmpp-sasl"
	NSBind         = "urn:ietf:params:xml:ns:xmpp-bind"
	NSFraming      = "urn:ietf:params:xml:ns:xmpp-framing" // RFC 7395
	NSSession      = "urn:ietf:params:xml:ns:xmpp-session" // RFC 3921 §3
	NSRoster       = "jabber:iq:roster"
)

// Namespaces of extensions, named after their purpose.
const (
	NSForm        = "jabber:x:data"                             // XEP-0004
	NSValidate    = "http://jabber.org/protocol/xdata-validate" // XEP-0122
	NSDiscoInfo   = "http://jabber.org/protocol/disco#info"     // XEP-0030
	NSDiscoItems  = "http://jabber.org/protocol/disco#items"    // XEP-0030
	NSMUC         = "http://jabber.org/protocol/muc"            // XEP-0045
	NSMUCUser     = "http://jabber.org/protocol/muc#user"       // XEP-0045
	NSMUCAdmin    = "http://jabber.org/protocol/muc#admin"      // XEP-0045
	NSMUCOwner    = "http://jabber.org/protocol/muc#owner"      // XEP-0045
	NSPrivate     = "jabber:iq:private"                         // XEP-0049
	NSCommands    = "http://jabber.org/protocol/commands"       // XEP-0050
	NSVCard       = "vcard-temp"                                // XEP-0054
	NSRSM         = "http://jabber.org/protocol/rsm"            // XEP-0059
	NSPubSub      = "http://jabber.org/protocol/pubsub"         // XEP-0060
	NSPubSubEvent = "http://jabber.org/protocol/pubsub#event"   // XEP-0060
	NSPubSubOwner = "http://jabber.org/protocol/pubsub#owner"   // XEP-0060
	NSPush        = "urn:xmpp:push:0"                           // XEP-0357
	NSOOB         = "jabber:x:oob"                              // XEP-0066
	NSAvatarData  = "urn:xmpp:avatar:data"                      // XEP-0084
	NSChatStates  = "http://jabber.org/protocol/chatstates"     // XEP-0085
	NSVersion     = "jabber:iq:version"                         // XEP-0092
	NSOffer       = "http://jabber.org/protocol/si"             // XEP-0095
	NSCaps        = "http://jabber.org/protocol/caps"           // XEP-0115
	NSReceipts    = "urn:xmpp:receipts"                         // XEP-0184
	NSBlocking    = "urn:xmpp:blocking"                         // XEP-0191
	NSSM          = "urn:xmpp:sm:3"                             // XEP-0198
	NSPing        = "urn:xmpp:ping"                             // XEP-0199
	NSTime        = "urn:xmpp:time"                             // XEP-0202
	NSDelay       = "urn:xmpp:delay"                            // XEP-0203
	NSConference  = "jabber:x:conference"                       // XEP-0249
	NSCarbons     = "urn:xmpp:carbons:2"                        // XEP-0280
	NSForward     = "urn:xmpp:forward:0"                        // XEP-0297
	NSCorrect     = "urn:xmpp:message-correct:0"                // XEP-0308
	NSArchive     = "urn:xmpp:mam:2"                            // XEP-0313
	NSArchiveMore = "urn:xmpp:mam:2#extended"                   // XEP-0313
	NSMarkers     = "urn:xmpp:chat-markers:0"                   // XEP-0333
	NSHints       = "urn:xmpp:hints"                            // XEP-0334
	NSCSI         = "urn:xmpp:csi:0"                            // XEP-0352
	NSStanzaID    = "urn:xmpp:sid:0"                            // XEP-0359
	NSUpload      = "urn:xmpp:http:upload:0"                    // XEP-0363
	NSEME         = "urn:xmpp:eme:0"                            // XEP-0380
	NSOccupant    = "urn:xmpp:occupant-id:0"                    // XEP-0421
	NSFasten      = "urn:xmpp:fasten:0"                         // XEP-0422
	NSRetract0    = "urn:xmpp:message-retract:0"                // XEP-0424 before 0.4
	NSRetract     = "urn:xmpp:message-retract:1"                // XEP-0424
	NSFallback    = "urn:xmpp:fallback:0"                       // XEP-0428
	NSReactions   = "urn:xmpp:reactions:0"                      // XEP-0444
	NSReply       = "urn:xmpp:reply:0"                          // XEP-0461
	NSFileSharing = "urn:xmpp:sfs:0"                            // XEP-0447
	NSEncFile     = "urn:xmpp:esfs:0"                           // XEP-0448
	NSOMEMOLegacy = "eu.siacs.conversations.axolotl"            // XEP-0384 before 0.4
	NSOMEMO1      = "urn:xmpp:omemo:1"                          // XEP-0384
	NSOMEMO2      = "urn:xmpp:omemo:2"                          // XEP-0384
	NSOpenPGP     = "urn:xmpp:openpgp:0"                        // XEP-0373
	NSPGPLegacy   = "jabber:x:encrypted"                        // XEP-0027
	NSOTR         = "urn:xmpp:otr:0"                            // XEP-0364
)
