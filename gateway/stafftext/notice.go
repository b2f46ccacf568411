// SPDX-License-Identifier: Apache-2.0

package stafftext

import "refdesk/cluster/desk"

// condition is a test on an event, as its viewer sees it.
type condition func(eventView) bool

// holds evaluates c. A nil condition never holds.
func (c condition) holds(v eventView) bool { return c != nil && c(v) }

// noticeRule is an entry of noticeRules. Every field is optional, and most set the field of that name in
// Notice or Delivery.
type noticeRule struct {
	text   func(eventView) string
	danger func(eventView) string // the warning that precedes the text, or ""

	// The functions in this group may use only the event, not the store, the chat or the ticket.
	toEveryone  bool      // a chat's event may have a text for staff whom it does not name
	waits       condition // if nil, all events wait but the commentary on a running chat
	lost        condition
	offer       OfferChange
	redelivered bool
	push        func(desk.Event) Push

	// See IsStillTrue. If nil, the notice stays true.
	trueOfChat   condition
	trueOfTicket condition
	expires      bool // Event.Ref is the time at which it stops being true

	alert     condition
	important condition
	inPane    condition
	bellOnly  bool
	withheld  bool
	topic     Topic
	button    func(eventView) Button
	needsPage condition
	page      func(eventView) Page // if nil or empty, the ticket's or chat's
}

// Notice is what a staff member is told of an event. It is the zero value if there is nothing to show, as
// for their own actions and for events that are rendered elsewhere (rings, chat messages, direct messages).
type Notice struct {
	Text   string
	Danger bool // the patron may be in danger, and Text starts with the warning
	Page   Page // where to see more

	NeedsPage bool // Text sends the reader to Page, so XMPP clients get the link too

	Alert     bool // it deserves a sound, whichever chat is open
	Important bool // it is about danger, a failure, an overdue answer or a call for help
	InPane    bool // an open chat shows the same fact, in its log, timer, details or reply box
	BellOnly  bool // the page already shows it in the menu, or rings for it
	Withheld  bool // a message was not emailed, because the patron may be in danger

	Topic  Topic
	While  string // it is outdated once the chat leaves this state, or for WhileOffered once the offer ends
	Button Button
}

// WhileOffered is the Notice.While of a transfer offer.
const WhileOffered = "offered"

// Topic groups the notices of a chat of which only the newest is still true.
type Topic string

// TopicFailedTransfer marks the owner's alert about a transfer that was declined or has lapsed.
const TopicFailedTransfer Topic = "failed-transfer"

const (
	topicWait             Topic = "wait"
	topicRating           Topic = "rating"
	topicPendingEmail     Topic = "pending-email"
	topicContact          Topic = "contact"
	topicPatronPresence   Topic = "patron-presence"
	topicOperatorPresence Topic = "operator-presence"
)

// Button runs a command on a notice's chat. The zero value means none.
type Button struct {
	Label   string
	Command string // its name
}

var waitButton = buttonIf("Give a wait time", "wait", always)

func buttonIf(label, command string, c condition) func(eventView) Button {
	return func(v eventView) Button {
		if !c(v) {
			return Button{}
		}
		return Button{Label: label, Command: command}
	}
}

// EventForXMPP returns the notice of an event for the account me. Its text has a line for each next step.
func EventForXMPP(r desk.Reader, me string, e desk.Event) Notice { return eventNotice(r, me, e, false) }

// EventForWeb is like EventForXMPP but omits the steps, because the web UI has buttons for them.
func EventForWeb(r desk.Reader, me string, e desk.Event) Notice { return eventNotice(r, me, e, true) }

// EventForBell is like EventForWeb, but also reports what colleagues did with the account's tickets. See
// ColleagueText.
func EventForBell(r desk.Reader, me string, e desk.Event) Notice {
	if text := ColleagueText(r, me, e); text != "" {
		return readEventView(r, me, e, true).notice(noticeRules[e.Kind], "", text)
	}
	return EventForWeb(r, me, e)
}

func eventNotice(r desk.Reader, me string, e desk.Event, webUI bool) Notice {
	rule := noticeRules[e.Kind]
	if rule.text == nil {
		return Notice{}
	}

	v := readEventView(r, me, e, webUI)
	text := rule.text(v)
	if text == "" {
		return Notice{}
	}

	warning := ""
	if rule.danger != nil {
		warning = rule.danger(v)
	}
	return v.notice(rule, warning, text)
}

// notice applies a rule to an event that has a text.
func (v eventView) notice(rule noticeRule, warning, text string) Notice {
	n := Notice{
		Text:      warning + text,
		Danger:    warning != "",
		Page:      v.page(rule),
		NeedsPage: rule.needsPage.holds(v),
		Alert:     rule.alert.holds(v),
		Important: warning != "" || rule.important.holds(v),
		InPane:    v.chat != nil && rule.inPane.holds(v),
		BellOnly:  rule.bellOnly,
		Withheld:  rule.withheld,
		Topic:     rule.topic,
	}
	if rule.button != nil {
		n.Button = rule.button(v)
	}

	switch {
	case rule.offer == OfferMade:
		n.While = WhileOffered
	case v.chatWaiting(), v.chat != nil && rule.topic == topicWait:
		n.While = string(v.chat.State)
	}

	if v.e.IsFailedTransfer() && v.byMe() {
		n.Alert = true
		n.Important = true
		n.Topic = TopicFailedTransfer
	}
	return n
}

// OfferChange is what an event does to the viewer's transfer offer for its chat, if they have one.
type OfferChange uint8

// The changes of an offer. The zero value means none.
const (
	OfferMade    OfferChange = iota + 1 // the chat is offered to the viewer
	OfferSettled                        // it has ended, and the event's own text says so
	OfferMoot                           // it may have ended without a word to the viewer
)

// Delivery is what front ends can know about an event's notice without reading the store.
type Delivery struct {
	// MayHaveText is a cheap filter: if it is false, the event has no notice. Most chat events concern only
	// the staff they name.
	MayHaveText bool

	// Waits means that the notice is kept while the account is away. That is every event that names them,
	// except the commentary on a running chat and what the desk repeats by itself. Direct messages outlast
	// their events, and are listed from their own records.
	Waits bool

	Lost        bool // the chat has been taken from the account, which may no longer be able to read it
	Redelivered bool // the account's other clients get the event too, unless one acknowledges it
	Offer       OfferChange
}

// DeliveryOf returns how an event reaches the account me.
func DeliveryOf(me string, e desk.Event) Delivery {
	rule := noticeRules[e.Kind]
	v := eventView{me: me, e: e}
	outsideChat := e.Chat == 0 || e.Ticket != 0
	named := v.byMe() || v.toMe() || v.inAudience()

	d := Delivery{
		MayHaveText: rule.text != nil && (rule.toEveryone || outsideChat || named),
		Lost:        rule.lost.holds(v),
		Redelivered: rule.redelivered,
		Offer:       rule.offer,
	}
	if d.MayHaveText && v.inAudience() {
		d.Waits = rule.waits.holds(v) || (rule.waits == nil && outsideChat)
	}
	if d.Offer == OfferMade && !v.toMe() {
		d.Offer = OfferMoot
	}
	return d
}
