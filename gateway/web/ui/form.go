// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"slices"
	"strings"
)

// FormPage ("form") is a department's hosted question form, or the confirmation after sending it.
type FormPage struct {
	Frame
	Department string // slug
	Title      string
	TitleLang  string // see Frame.LangOf
	URL        string // of the empty form
	Action     string
	Embedded   bool
	ReplyBy    string // "" = no promise
	Staff      AskedStaff

	Subject, Link, Message, Files, Email, Name FormInput

	Before, After []FormInput // the questions above and below Message
	Extra         []FormInput // values from a link or another site's form, as checkboxes
	Kept          []FormInput // the files of a rejected form, as checkboxes
	MaxFiles      int
	Error         string // why the form was not sent

	Number string // of the ticket, once sent
}

// Invalid returns the inputs that have an error, in the page's order.
func (p FormPage) Invalid() []FormInput {
	inputs := slices.Concat(
		[]FormInput{p.Subject, p.Link}, p.Extra, p.Before,
		[]FormInput{p.Message}, p.After,
		[]FormInput{p.Files, p.Email, p.Name},
	)
	return slices.DeleteFunc(inputs, func(in FormInput) bool { return in.Error == "" })
}

// FormInput is one control of a FormPage.
type FormInput struct {
	ID, Name, Label, Value string
	Lang                   string // of Label and Choices; see Frame.LangOf
	Choices                []string
	Required, Multiline    bool
	Max                    int // characters
	Error                  string
}

// maxRadioButtons is the number of options above which a question becomes a select.
const maxRadioButtons = 4

// Radio reports whether the input is a group of radio buttons.
func (in FormInput) Radio() bool { return len(in.Choices) > 0 && len(in.Choices) <= maxRadioButtons }

// ScriptTexts returns the texts that the form's script needs.
func (p FormPage) ScriptTexts() Texts {
	texts := Texts{}
	for key, text := range p.T {
		group, _, _ := strings.Cut(key, ".")
		if group == "form" || group == "ask" || group == "find" || key == "dir" || key == "lang" {
			texts[key] = text
		}
	}
	return texts
}
