// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk/lazyregexp"
)

// Field labels in web form submissions. The value follows a colon or tab, or is on the next line.
var (
	formField   = lazyregexp.New(`^[\s*_|-]*(?:\d{1,2}\. )?(\p{L}[\p{L}'’ _-]{1,40}?)[\s*_]*(?:[:：\t|][\s*_|]*(.*))?$`)
	formAddress = lazyregexp.New(`(?i)^((your|ihre|deine|votre|su|tu|contact|sender|patron|reply)[ _-])?(e[ _-]?mail([ _-]?(address|adresse|adres))?|adresse (e-?mail|électronique)|courriel|correo( electrónico)?)$`)
	formName    = lazyregexp.New(`(?i)^((your|full|first|last|ihr|dein|votre|su|tu|contact|patron)[ _-]?)*(name|vorname|nachname|nom|prénom|nombre|naam|nome)$`)
	formMessage = lazyregexp.New(`(?i)^((your|ihre|deine|votre|su|tu)[ _-])?(message|question|comments?|[ei]nquiry|details|nachricht|frage|anliegen|mensaje|pregunta|consulta|bericht|vraag)$`)
)

// formLines is how many lines of a mail are searched for a form's fields.
const formLines = 200

// FormSubmission reports whether the text is a web form submission, and returns the name and address entered,
// if any.
func (m *Message) FormSubmission() (who mimeparse.Address, ok bool) {
	lines := strings.SplitN(m.Text, "\n", formLines+1)
	lines = lines[:min(len(lines), formLines)]
	var names []string
	message := false

	for i, l := range lines {
		f := formField().FindStringSubmatch(strings.TrimRight(mailtext.Clip(l, 400), " \r"))
		if f == nil {
			continue
		}

		value := strings.TrimSpace(f[2])
		for j := i + 1; value == "" && j < min(len(lines), i+3); j++ {
			value = strings.TrimSpace(mailtext.Clip(lines[j], 400))
		}

		switch {
		case formAddress().MatchString(f[1]) && who.Addr == "":
			who.Addr = addressIn(value).Addr
		case formName().MatchString(f[1]) && len(names) < 2 && !message:
			names = append(names, value)
		case formMessage().MatchString(f[1]):
			message = true
		}
	}

	who.Name = mailtext.Clip(strings.Join(names, " "), 200)
	if who.Addr != "" {
		return who, message || len(names) > 0
	}
	return who, message && len(names) > 0
}
