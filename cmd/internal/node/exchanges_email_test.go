// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"cmp"
	"fmt"
	"html"
	"slices"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
)

// replyAddress, in email.to or email.cc, stands for the Reply-To of the email that is answered.
const replyAddress = "REPLY-TO"

// outOfOfficeHeader is how Exchange marks an automatic reply.
const outOfOfficeHeader = "Auto-Submitted: auto-generated\nX-Auto-Response-Suppress: All\n" +
	"X-MS-Exchange-Generated-Message-Source: Mailbox Rules Agent"

// email describes an email to the desk. Every field is optional.
type email struct {
	from   string
	to, cc []string // to defaults to replyAddress
	prefix string   // of the subject; a reply's default is Re:
	header string   // further fields, one per line
	dmarc  string   // the result for a sender outside the tenant; "" = pass

	text    string // above the quote
	html    string // replaces text in the HTML part
	under   string // below the quote
	file    string // the name of an attachment
	program mailProgram
	quote   func(string) string // edits the quoted text before the program marks it

	skip   int  // answers an older email from the desk: 1 = the one before the latest
	direct bool // answers the latest email to the desk, of which the sender got a copy

	unthreaded bool   // has neither In-Reply-To nor References
	content    string // replaces the Content-Type field and the content
}

// asks opens the ticket, by default with Jon's question.
func asks(e email) step {
	e.from = cmp.Or(e.from, jon)
	e.text = cmp.Or(e.text, jonsQuestion)
	e.program = noQuote
	return func(d *exchangeDesk) { d.deliver(d.compose(e, &mail.Message{}, theDesk)) }
}

// answersEmailTo replies to the desk's latest email to an address, by default from that address.
func answersEmailTo(address string, e email) step {
	e.from = cmp.Or(e.from, address)
	return func(d *exchangeDesk) {
		parent := d.lastEmailTo(address, e.skip)
		replyTo := slices.Concat(parent.ReplyTo, parent.From)[0].Addr
		if e.direct {
			parent = d.incoming
		}
		d.deliver(d.compose(e, parent, replyTo))
	}
}

// replies is a patron's Reply, or with cc their Reply all.
func replies(from, text string, cc ...string) step {
	return answersEmailTo(from, email{text: text, cc: cc})
}

// anaEmails replies to Ana's latest notification.
func anaEmails(e email) step {
	e.text = cmp.Or(e.text, anasAnswer)
	return inOrder(answersEmailTo(ana, e), func(d *exchangeDesk) { d.answer = e.text })
}

var displayNames = map[string]string{ana: "Ana Lima", ben: "Ben Okoro", jon: "Jon Reyes", kim: "Kim Park", ruth: "Ruth Adler"}

// compose returns e as the desk's mailbox stores it.
func (d *exchangeDesk) compose(e email, parent *mail.Message, replyTo string) string {
	header := e.trace()
	add := func(name, value string) {
		if value != "" {
			header += name + ": " + strings.ReplaceAll(value, replyAddress, replyTo) + "\n"
		}
	}

	add("From", displayNames[e.from]+" <"+e.from+">")
	add("To", cmp.Or(strings.Join(e.to, ", "), replyAddress))
	add("Cc", strings.Join(e.cc, ", "))
	add("Message-ID", "<"+d.newID()+"@uni.example>")
	add("MIME-Version", "1.0")
	if parent.MessageID == "" {
		add("Subject", strings.TrimSpace(e.prefix+" Census"))
	} else {
		add("Subject", cmp.Or(e.prefix, "Re:")+" "+strings.TrimPrefix(parent.Subject, "Re: "))
	}
	if parent.MessageID != "" && !e.unthreaded {
		add("In-Reply-To", parent.MessageID)
		add("References", strings.Join(append(slices.Clone(parent.References), parent.MessageID), " "))
	}

	if e.header != "" {
		header += e.header + "\n"
	}
	return header + cmp.Or(e.content, e.body(parent))
}

// trace returns the fields that Microsoft 365 adds. It does not evaluate DMARC within the tenant.
func (e email) trace() string {
	_, domain, _ := strings.Cut(e.from, "@")
	delivered := "Return-Path: <" + e.from + ">\nReceived: from B.prod.outlook.com (::1) by A.prod.outlook.com with HTTPS\n"
	if domain == "uni.example" && e.dmarc == "" {
		return delivered + "Authentication-Results: dkim=none header.d=none;dmarc=none action=none header.from=uni.example\n" +
			"Received: from C.prod.outlook.com ([fe80::3]) by C.prod.outlook.com with mapi\n" +
			"X-MS-Exchange-Organization-AuthAs: Internal\n"
	}

	return delivered + "Authentication-Results: dmarc=" + cmp.Or(e.dmarc, "pass") + " action=none header.from=" + domain + "\n" +
		"Received: from mx." + domain + " (192.0.2.1) by E.mail.protection.outlook.com (10.0.0.5)\n"
}

// body returns the Content-Type field and the content.
func (e email) body(parent *mail.Message) string {
	quoted := quotedEmail{from: parent.FromAddress(), to: e.from, subject: parent.Subject, text: strings.TrimSpace(parent.Text)}
	if e.quote != nil {
		quoted.text = e.quote(quoted.text)
	}
	if e.program == nil {
		e.program = outlook
	}

	plain, page := e.program(quoted)
	body := "Content-Type: text/plain; charset=utf-8\n\n" + e.text + plain + "\n\n" + e.under
	if page != "" || e.html != "" {
		page = "<div>" + cmp.Or(e.html, asHTML(e.text)) + "</div>" + page + "<div>" + asHTML(e.under) + "</div>"
		body = multipartOf("alternative", body, "Content-Type: text/html; charset=utf-8\n\n"+page)
	}
	if e.file != "" {
		body = multipartOf("mixed", body, "Content-Type: application/pdf\nContent-Disposition: attachment; filename="+e.file+"\n\n%PDF-")
	}
	return body + "\n"
}

func multipartOf(subtype, first, second string) string {
	return fmt.Sprintf("Content-Type: multipart/%[1]s; boundary=%[1]s\n\n--%[1]s\n%[2]s\n--%[1]s\n%[3]s\n--%[1]s--", subtype, first, second)
}

func asHTML(text string) string { return strings.ReplaceAll(html.EscapeString(text), "\n", "<br>\n") }

type quotedEmail struct {
	from              mimeparse.Address
	to, subject, text string
}

func (q quotedEmail) author() string { return q.from.Name + " <" + q.from.Addr + ">" }

func (q quotedEmail) marked() string { return "> " + strings.ReplaceAll(q.text, "\n", "\n> ") }

func (q quotedEmail) headerBlock() string {
	return "From: " + q.author() + "\nSent: Saturday, January 2, 2027 10:40 AM\nTo: " + q.to + "\nSubject: " + q.subject + "\n"
}

// mailProgram returns what a program puts below a reply. page is "" if it sends no HTML. The default is
// outlook.
type mailProgram func(quotedEmail) (plain, page string)

func noQuote(quotedEmail) (plain, page string) { return "", "" }

func outlook(q quotedEmail) (plain, page string) {
	plain = "\n________________________________\n" + q.headerBlock() + "\n" + q.text
	page = `<div id="appendonsend"></div><hr><div id="divRplyFwdMsg">` + asHTML(q.headerBlock()) + `<div>&nbsp;</div></div>` +
		`<div class="BodyFragment"><div class="PlainText">` + asHTML(q.text) + "</div></div>"
	return plain, page
}

func plainOutlook(q quotedEmail) (plain, page string) {
	return "\n\n-----Original Message-----\n" + q.headerBlock() + "\n" + q.text, ""
}

func gmail(q quotedEmail) (plain, page string) {
	attribution := "On Sat, Jan 2, 2027 at 10:40 AM " + q.author() + " wrote:\n"
	page = `<br><div class="gmail_quote gmail_quote_container"><div class="gmail_attr">` + asHTML(attribution) + "</div>" +
		`<blockquote class="gmail_quote">` + asHTML(q.text) + "</blockquote></div>"
	return "\n\n" + attribution + "\n" + q.marked(), page
}

func appleMail(q quotedEmail) (plain, page string) {
	return "\n\n> On 2 Jan 2027, at 10:40, " + q.author() + " wrote:\n> \n" + q.marked(), ""
}

func thunderbird(q quotedEmail) (plain, page string) {
	return "\nOn 1/2/27 10:50, " + q.from.Name + " wrote:\n" + q.marked(), ""
}
