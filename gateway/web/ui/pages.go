// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"fmt"
	"html/template"
	"io"
	"iter"
	"net/url"
	"time"

	"refdesk/cluster/desk/locale"
)

// Frame is what all pages for patrons have.
type Frame struct {
	Brand     Brand
	Locale    string
	T         Texts
	Languages languageMenu

	language *locale.Language
}

// Frame returns the frame of a page in a locale. Its menu of other languages leads to address; without one there is no menu.
func (p *Pages) Frame(brand Brand, tag string, address *url.URL) Frame {
	return Frame{Brand: brand, Locale: tag, T: p.Texts(tag), Languages: p.languageMenu(tag, address), language: p.Language(tag)}
}

// Render renders a page for patrons. Its name is that of its template without ".html", and stands in the comment of its data's type.
func (p *Pages) Render(w io.Writer, name string, data any) error {
	if err := p.latest().templates.ExecuteTemplate(w, name+".html", data); err != nil {
		return fmt.Errorf("render page %s: %w", name, err)
	}
	return nil
}

// ChatPage ("chat") is the patron's chat, as a page of its own or in the widget's frame.
type ChatPage struct {
	Frame
	Department string   // slug
	Name       string   // as patrons read it
	State      string   // online, away or closed; the page updates it
	Unattended bool     // nobody is on duty
	Substitute bool     // the address names no department, so this is the default one
	NextOpen   string   // RFC 3339, "" if unknown
	Nodes      []string // base URLs of the desk's nodes
	Sites      []string // origins that may frame the page
	Websites   []string // those of them that are the library's own
	Embedded   bool     // in the widget's frame
	Titles     bool     // the desk keeps the titles of the pages that patrons come from
	Parameters []string // that stay in the addresses of those pages
	Files      bool     // files can be sent

	Query, Lang string // of the search for FAQs
	WaitSeconds int    // the longest that patrons wait, 0 = not known
	Notice      string // what the department tells patrons before they ask
	Form        AskForm
}

// Window returns the text of the link to the chat in a window of its own.
func (d ChatPage) Window() string { return d.language.Button["window"] }

// DepartmentLink is a department on the index and demo pages.
type DepartmentLink struct{ Department, Name string }

// DemoPage ("demo") is the web page of the demo's made-up library.
type DemoPage struct {
	Department  string // the one that the widget opens
	Departments []DepartmentLink
}

// IndexPage ("index") is the list of departments.
type IndexPage struct {
	Frame
	Departments []DepartmentLink
	FAQs        bool // there are some to link to
}

// ErrorPage ("notice") is a page that explains an error.
type ErrorPage struct {
	Frame
	Code   string // selects the heading
	Detail string
}

// Title returns the heading.
func (d ErrorPage) Title() string { return cmp.Or(d.T["notice."+d.Code], d.T["notice.other"]) }

// AskField is one of a department's own fields on a form.
type AskField struct {
	Name, Label string
	Choices     []string
	Required    bool
	Value       string
}

// AskForm is the question form as browsers without scripts show it.
type AskForm struct {
	Department string // slug
	ID, Stamp  string // hidden values
	Question   string
	Person     string
	Email      string
	Fields     []AskField
	Problem    string // key of the text that explains what is wrong, "" for none
	File       string // name of the file that Problem is about
	Bad        string // the field with the problem
}

// AskPage ("ask") is the question form as a page of its own, or the confirmation that the question arrived.
type AskPage struct {
	Frame
	Name       string // the department's, as patrons read it
	Department string // slug
	Form       AskForm
	Email      string // where the answer goes
	Number     uint64 // of the ticket, 0 before the question has arrived
}

// Thanks returns the sentence that confirms the question.
func (d AskPage) Thanks() string { return d.T.Fill("ask.thanks", "number", fmt.Sprint(d.Number)) }

// FAQLink is a link to an FAQ.
type FAQLink struct {
	Slug, Question, Snippet string
	Lang                    string // "" = the page's
	Language                string // name of the language, if it is another than the page's
}

// FAQGroup is the FAQs of one topic, or those without a topic.
type FAQGroup struct {
	Topic string
	Links []FAQLink
}

// FAQsPage ("faq") is the list of all FAQs, or of the results of a search.
type FAQsPage struct {
	Frame
	Lang       string // parameter of the URL, kept in a search
	Department string // parameter of the URL, kept in a search
	Keep       string // the query of links that keeps these parameters, with its "?", or ""
	Query      string
	Searched   bool
	Danger     bool // the query says that its writer is in danger
	Found      []FAQLink
	Groups     []FAQGroup
	Ask        string // path of the page where a question can be asked
}

// Count returns the sentence that says how many were found.
func (d FAQsPage) Count() string { return d.T.Count("find.found", "n", len(d.Found)) }

// None returns the sentence for a search in vain.
func (d FAQsPage) None() string { return d.T.Fill("faq.none", "query", d.Query) }

// FAQPage ("answer") is the page of an FAQ.
type FAQPage struct {
	Frame
	Slug      string
	Question  string
	Answer    template.HTML // of Markdown
	Lang      string        // of question and answer, "" = the page's
	Updated   time.Time
	Voted     string // "up", "down", "" = not yet
	ID, Stamp string // hidden values of the vote
	Keep      string // as in FAQsPage
	Ask       string
}

// Date returns the day of the last change.
func (d FAQPage) Date() string { return d.language.Date(d.Locale, d.Updated) }

// PrivacyPage ("privacy") says what the desk keeps of patrons.
type PrivacyPage struct {
	Frame
	Kept   []string // sentences
	Others []string // departments that keep it for another time
	Ask    string   // where to ask; "" = nowhere
}

// TranscriptPage ("transcript") is the transcript of a chat, or the message that it isn't available any more.
type TranscriptPage struct {
	Frame
	Number uint64           // of the chat
	Text   iter.Seq[string] // in pieces; nil if it isn't available any more
	Gone   bool             // the chat is no longer kept; if false the link has expired
}

// Title returns the heading.
func (d TranscriptPage) Title() string {
	return d.T.Fill("transcript.title", "number", fmt.Sprint(d.Number))
}
