// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"fmt"
	"html/template"
	"io"
	"iter"
	"maps"
	"net/url"
	"strings"
	"time"

	"refdesk/cluster/desk/locale"
)

// Frame is the template data common to all patron pages.
type Frame struct {
	Brand     Brand
	Locale    string
	T         Texts
	Languages languageMenu
	Help      HelpShell // set on the pages of the help centre

	Own OwnTexts

	// ContentLang is the language in which the library usually writes, or "" if it is unknown.
	ContentLang string

	language *locale.Language
}

// Frame returns the common data for a page in locale tag. The language menu links to pageURL, and
// is omitted if that is nil.
func (p *Pages) Frame(brand Brand, tag string, pageURL *url.URL) Frame {
	return Frame{
		Brand:     brand,
		Locale:    tag,
		T:         p.Texts(tag),
		Languages: p.languageMenu(tag, pageURL),
		language:  p.Language(tag),
	}
}

// Render renders a patron page. name is the template's file name without ".html"; each page type
// below gives it in parentheses.
func (p *Pages) Render(w io.Writer, name string, data any) error {
	if err := p.latest().templates.ExecuteTemplate(w, name+".html", data); err != nil {
		return fmt.Errorf("render page %s: %w", name, err)
	}
	return nil
}

// ChatPage ("chat") is the patron's chat, either standalone or in the widget's iframe.
type ChatPage struct {
	Frame
	Department string   // slug
	Name       string   // public name of the department
	State      string   // online, away or closed; the page updates it
	Unattended bool     // nobody is on duty
	Substitute bool     // the URL's department is unknown, so the default one is shown
	NextOpen   string   // RFC 3339, "" if unknown
	Nodes      []string // base URLs of the desk's nodes
	Sites      []string // origins that may frame the page
	Websites   []string // the subset of Sites that belongs to the library
	Embedded   bool     // in the widget's frame
	Titles     bool     // record the title of the referring page
	Parameters []string // query parameters to keep in the referring page's URL
	Mail       bool     // the desk can email a transcript
	NotKept    bool     // the department keeps no transcripts
	MaxFiles   int      // how many files a question can have
	Inline     bool     // embedded in a page, not in the floating panel
	FAQs       bool     // the department's patrons can read at least one FAQ
	ButtonText string   // see desk.Widget.Text
	OptOutHint string   // how long an emailed answer keeps the question of a chat that is not kept
	MailHint   string   // how long a question is kept if it is sent by email instead

	Query, Lang string    // FAQ search parameters
	WaitSeconds int       // maximum wait, 0 if unknown
	Notice      string    // department's greeting or offline message, shown before the patron asks
	Outage      string    // its outage notice, shown as a warning
	Holiday     string    // name of the day on which it is closed
	SMS         SMSNumber // offered while the department is closed
	Form        AskForm
	Partner     PartnerService
}

// Window returns the label of the link that opens the chat in a separate window.
func (d ChatPage) Window() string { return d.language.Button["window"] }

// DepartmentLink is a department on the index and demo pages.
type DepartmentLink struct {
	Department, Name string

	TicketsOnly bool // it links to the form
}

// ScriptTexts returns the texts for the chat's script. It omits those that only other pages have.
func (p ChatPage) ScriptTexts() Texts {
	texts := maps.Clone(p.T)
	maps.DeleteFunc(texts, func(key, _ string) bool {
		group, _, _ := strings.Cut(key, ".")
		return group == "kept" || group == "notice" || group == "advice" || group == "transcript"
	})
	return texts
}

// DemoPage ("demo") is the website of the demo's fictional library.
type DemoPage struct {
	Department  string // department that the widget opens
	Departments []DepartmentLink
	Staff       AskedStaff // one whom its patrons can ask for
}

// IndexPage ("index") is the list of departments.
type IndexPage struct {
	Frame
	Departments []DepartmentLink
	FAQs        bool // at least one FAQ is published
}

// ErrorPage ("notice") is a page that explains an error.
type ErrorPage struct {
	Frame
	Code   string // selects the heading
	Detail string
}

// Title returns the heading.
func (d ErrorPage) Title() string { return cmp.Or(d.T["notice."+d.Code], d.T["notice.other"]) }

// Advice returns a translated sentence to show instead of Detail, or "". Detail is more specific,
// so English pages keep it unless it is meant for API clients.
func (d ErrorPage) Advice() string {
	if d.T["lang"] == "en" && d.Code != "unavailable" {
		return ""
	}

	switch d.Code {
	case "not-found", "wrong-host":
		return d.T["advice.link"]
	case "gone":
		return d.T["advice.file"]
	case "throttled", "unavailable", "internal":
		return d.T["advice.retry"]
	}
	return ""
}

// AskField is a department's custom field on the question form.
type AskField struct {
	Name, Label string
	Choices     []string
	Required    bool
	Multiline   bool
	Value       string
}

// AskForm is the question form as rendered for browsers without JavaScript.
type AskForm struct {
	Department string // slug
	ID, Stamp  string // hidden form fields
	Staff      AskedStaff
	Question   string
	Person     string
	Email      string
	Fields     []AskField
	Problem    string // text key of the validation error, if any
	Message    string // shown instead of Problem, if set
	File       string // name of the file that Problem is about
	Bad        string // name of the invalid field
}

// AskedStaff is the member of staff whom a patron asks for. The zero value is none.
type AskedStaff struct{ Account, Name string }

// AskPage ("ask") is the standalone question form, or the confirmation after submitting it.
type AskPage struct {
	Frame
	Name       string // public name of the department
	Department string // slug
	Staff      AskedStaff
	Form       AskForm
	Email      string // reply address
	Number     uint64 // ticket number, 0 before submission
}

// Thanks returns the confirmation message.
func (d AskPage) Thanks() string { return d.T.Fill("ask.thanks", "number", fmt.Sprint(d.Number)) }

// FAQLink is a link to an FAQ.
type FAQLink struct {
	Slug, Question, Snippet string
	Lang                    string // language tag, "" if the same as the page's
	Language                string // language name, "" if the same as the page's
	Dir                     Direction
}

// FAQGroup is the FAQs of one topic, or those without a topic.
type FAQGroup struct {
	Topic string
	Links []FAQLink
}

// Icon returns the name of the topic's icon.
func (g FAQGroup) Icon() string { return TopicIcon(g.Topic) }

// FAQsPage ("faq") is the help centre's home page, or a list of FAQs, topics or search results.
type FAQsPage struct {
	Frame
	Lang       string // query parameter, preserved across searches
	Department string // query parameter, preserved across searches
	Keep       string // query string (with "?") that preserves both in links, or ""
	Query      string
	Searched   bool
	Danger     bool // the query suggests that the patron is in crisis
	Closest    bool // Found holds only the closest matches, since no FAQ is a likely answer
	Indexing   bool // an answer may be missing because the index is being built
	Found      []FAQLink
	Groups     []FAQGroup
	Ask        string // path of the page where a question can be asked

	Heading    string     // "" on the home page
	Advice     string     // what to do about a missing page
	Topics     []FAQGroup // shown as tiles
	TopicCount int        // including those not in Topics
	Untagged   bool       // some FAQs cannot be reached through a topic

	HeadingLang string // see Frame.LangOf
}

// Results returns the heading of a search.
func (d FAQsPage) Results() string {
	switch {
	case len(d.Found) == 0 && (d.Indexing || d.Danger):
		return d.Heading
	case len(d.Found) == 0:
		return d.None()
	case d.Closest:
		return d.T["faq.closest"]
	}
	return d.T.Fill("centre.results", "answers", d.T.Count("centre.answers", "n", len(d.Found)), "query", d.Query)
}

// Count returns the localised result count.
func (d FAQsPage) Count() string { return d.T.Count("find.found", "n", len(d.Found)) }

// None returns the message for a search without results.
func (d FAQsPage) None() string { return d.T.Fill("faq.none", "query", d.Query) }

// FAQPage ("answer") is the page of an FAQ.
type FAQPage struct {
	Frame
	Slug      string
	Question  string
	Answer    template.HTML // rendered from Markdown
	Lang      string        // language tag of the FAQ, "" if the same as the page's
	Dir       Direction
	Updated   time.Time
	Voted     string // "up", "down", "" = not yet
	Uncounted bool   // the vote exceeded the network's limit
	ID, Stamp string // hidden fields of the vote form
	Keep      string // as in FAQsPage
	Ask       string
	Summary   string // the start of the answer, as plain text
	Topic     string
	Related   []FAQLink
}

// Date returns the day of the last change.
func (d FAQPage) Date() string { return d.language.Date(d.Locale, d.Updated) }

// PrivacyPage ("privacy") explains what patron data is stored and for how long.
type PrivacyPage struct {
	Frame
	Kept   []string // how long chats and emails are kept
	Others []string // departments with a different retention period
	Ask    string   // link to the question page, or ""

	Sections []PrivacySection // shown after Kept and Others
}

// PrivacySection is a list under a heading on the PrivacyPage.
type PrivacySection struct {
	Heading string
	Items   []string
}

// TranscriptPage ("transcript") is the transcript of a chat, or the message that it isn't available
// any more.
type TranscriptPage struct {
	Frame
	Number uint64                    // chat number
	Text   iter.Seq[TranscriptPiece] // streamed in chunks; nil if unavailable
	Reason string                    // key of the text that says why Text is nil
}

// TranscriptPiece is a run of text in a transcript.
type TranscriptPiece struct {
	Text string
	URL  string // of the file that Text names, if it is offered
}

// Title returns the heading.
func (d TranscriptPage) Title() string {
	return d.T.Fill("transcript.title", "number", fmt.Sprint(d.Number))
}
