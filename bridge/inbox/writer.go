// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// robots are addresses that programs of a web site write from.
var robots = regexp.MustCompile(`(?i)^(no[-_.]?reply|do[-_.]?not[-_.]?reply|web(site|master|server|form|mailer)?|www([-_]?data)?|wordpress|drupal|joomla|typo3|cms|apache|nginx|httpd?|php|forms?|formular(e|io)?|` +
	`formulaire|(contact|kontakt|contacto)([-_.]?forms?|formular|[-_.]?us)?|mailer|notifications?|system|server|site|portal|online|automail(er)?|robot)([-_.+]?\d*)@`)

// scripts are fields that programs of a web site write.
var scripts = regexp.MustCompile(`(?i)phpmailer|wordpress|drupal|joomla|typo3|contact form|wpforms|gravity|swift|symfony|laravel|formmail`)

// forms are the names and addresses from which services for web forms write.
var forms = regexp.MustCompile(`(?i)(^|[^a-z])((web|contact|kontakt|jot|type|cognito|wp)?forms?|submissions?)([^a-z]|$)|` +
	`formul(ar|aire)|form(spree|submit|stack|assembly|responses?)|wufoo`)

// writer is who a mail is from.
type writer struct {
	mail.Address
	through bool // a program or a group has sent it for them, under its own address
	human   bool // they wrote it themselves, however automatic its header looks
	shared  bool // nobody knows who it is: the address is one that many write through
	others  []desk.OtherAddress
}

// writerOf finds who a mail is from. Forms and groups write in their own name, and name the person in Reply-To or in the text: it is that person
// then. Whatever else a mail says about where answers should go is left to staff.
func (d *Inbox) writerOf(m *mail.Message, v mail.Verdict, candidates []desk.MailCandidate, own mail.Own) writer {
	from := m.FromAddress()
	w := writer{Address: from}
	if !v.Ordinary() || len(m.From) > 1 {
		return w
	}

	isList := listMatcher(m)
	person := func(a mail.Address) bool {
		return strings.Contains(a.Addr, "@") && !from.Same(a.Addr) && !d.isOwn(a.Addr, own) && !desk.NobodyReads(a.Addr) && !isList(a)
	}
	add := func(kind desk.AddressKind, a mail.Address) {
		w.others = append(w.others, desk.OtherAddress{Kind: kind, Email: a.Addr, Name: a.Name})
	}
	answers := slices.ContainsFunc(candidates, func(c desk.MailCandidate) bool { return c.Ticket != 0 })
	typed, fields := m.Form()
	fields = fields && len(candidates) == 0 && !m.PassesOn() // else they may be quoted
	group, program, home := isList(from), d.isProgram(m, own), from.SameSite(d.cfg.Domain)
	replyTo := m.ReplyTo
	if group {
		replyTo = posters(m)
	}
	named, kind := mail.Address{}, desk.AddressReplyTo
	if i := slices.IndexFunc(replyTo, person); i >= 0 {
		named = replyTo[i]
	} else if fields && person(typed) {
		named, kind = typed, desk.AddressInText
	}
	if fields && named.Same(typed.Addr) {
		named.Name = cmp.Or(named.Name, typed.Name)
	}
	form := !group && (program && (home || fields) || forms.MatchString(from.String()) && (fields || named.Addr != "" || program) ||
		fields && kind == desk.AddressReplyTo && named.Same(typed.Addr))
	switch list := groupOf(m); {
	case group:
		add(desk.AddressGroup, mail.Address{Addr: from.Addr})
	case form:
		add(desk.AddressForm, mail.Address{Addr: from.Addr})
	case list.Addr != "" && !d.isOwn(list.Addr, own):
		add(desk.AddressGroup, list)
	}
	w.human = v.Kind == desk.MailList && d.postedByPerson(m, own)
	// Into a ticket that is there, only the library's own site writes for somebody else: any other could pose as its patron.
	switch original := m.ForwardedFrom(); {
	case named.Addr != "" && (group || len(m.ReplyTo) <= 1) && (home || !answers) && (group || form || program && !named.SameSite(domainOf(from))):
		if !group && !form {
			add(desk.AddressForm, mail.Address{Addr: from.Addr})
		}
		w.Address, w.through, w.human = named, true, form || w.human
	case named.Addr != "":
		add(kind, named)
	case !answers && person(original):
		add(desk.AddressForwarded, original)
	}
	w.shared = named.Addr == "" && (group || form)
	return w
}

// isProgram reports whether a mail's sender is a program of a web site.
func (d *Inbox) isProgram(m *mail.Message, own mail.Own) bool {
	from := m.FromAddress().Addr
	return robots.MatchString(from) || desk.NobodyReads(from) || d.isOwn(from, own) && len(d.furtherRecipients(m, own)) == 0 ||
		m.Header.Has("X-PHP-Originating-Script") || m.Header.Has("X-PHP-Script") || scripts.MatchString(m.Header.Raw("X-Mailer"))
}

// postedByPerson reports whether a person wrote a mail that came over a discussion list. A list's own notices, programs that write to it, and
// the desk's mails that come back from it are no persons.
func (d *Inbox) postedByPerson(m *mail.Message, own mail.Own) bool {
	author := m.FromAddress()
	if _, ours := own.Keys.ParseMessageID(m.MessageID); ours || groupOf(m).Addr == "" {
		return false
	}
	if listMatcher(m)(author) {
		all := posters(m)
		if len(all) == 0 {
			_, via := nameVia(author)
			return via
		}
		author = all[0]
	}
	return !robots.MatchString(author.Addr) && !desk.NobodyReads(author.Addr) && !d.isOwn(author.Addr, own)
}

func domainOf(a mail.Address) string { return a.Addr[strings.LastIndex(a.Addr, "@")+1:] }

// forwardedSender is a sender's address as servers write it that forward mail (SRS): SRS0=hash=time=patron.example=mara@forwarder.
var forwardedSender = regexp.MustCompile(`(?i)^(?:[^@=]*\+)?SRS[01]?[=+-].*=([^=@]+)=([^=@]+)@`)

// returnPath is the envelope's sender, as far as the header tells. If it is the writer's own address behind a server that forwarded the
// mail, that address is given: what the forwarder's name hides may be anybody's.
func returnPath(m *mail.Message, from mail.Address) string {
	path := strings.Trim(m.Header.Raw("Return-Path"), "<> \t")
	if p := forwardedSender.FindStringSubmatch(path); p != nil && from.Same(p[2]+"@"+p[1]) {
		return from.Addr
	}
	return path
}

// signedSender is a sender's address with the mark that some servers add to know their own bounces (BATV).
var signedSender = regexp.MustCompile(`(?i)^(prvs|btv1)=[^=@]{1,40}=`)

// plainSender takes such a mark off.
func plainSender(addr string) string { return signedSender.ReplaceAllString(addr, "") }
