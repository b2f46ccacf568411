// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"fmt"
	"html"
	"regexp"
	"strings"
	"time"
)

// Sent is the message being replied to.
type Sent struct {
	Name, Addr, To, ToAddr, Subject string
	Date                            time.Time
	Text, HTML                      string // the body; HTML is a fragment
}

// Client imitates how an email client formats replies.
type Client struct {
	Name string
	// Answer returns the plain text and HTML parts of a reply. One of them may be empty.
	Answer func(text string, to Sent) (plain, page string)
}

// esc escapes text for HTML.
func esc(s string) string { return html.EscapeString(s) }

// tagLines wraps each line in open and end, substituting empty for empty lines.
func tagLines(text, open, empty, end string) string {
	var b strings.Builder
	for l := range strings.SplitSeq(text, "\n") {
		b.WriteString(open)
		if l == "" {
			b.WriteString(empty)
		}
		b.WriteString(esc(l) + end)
	}

	return b.String()
}

func br(text string) string { return strings.ReplaceAll(esc(text), "\n", "<br>") }

// quoteLines prefixes each line with >.
func quoteLines(text string) string {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	for i, l := range lines {
		if strings.HasPrefix(l, ">") {
			lines[i] = ">" + l
		} else {
			lines[i] = strings.TrimRight("> "+l, " ")
		}
	}

	return strings.Join(lines, "\n")
}

// wrapped hard-wraps text at width runes.
func wrapped(text string, width int) string {
	var out []string
	for l := range strings.SplitSeq(text, "\n") {
		for len([]rune(l)) > width {
			at := strings.LastIndex(string([]rune(l)[:width]), " ")
			if at <= 2 {
				break
			}
			out = append(out, l[:at])
			l = l[at+1:]
		}
		out = append(out, l)
	}

	return strings.Join(out, "\n")
}

var quoteMarks = regexp.MustCompile(`(?m)^(> ?)+`)

// unquoteLines removes quote prefixes, as Outlook does in its plain text part.
func unquoteLines(text string) string { return quoteMarks.ReplaceAllString(text, "") }

var (
	days   = map[string][]string{"de": {"Sonntag", "Montag", "Dienstag", "Mittwoch", "Donnerstag", "Freitag", "Samstag"}, "fr": {"dimanche", "lundi", "mardi", "mercredi", "jeudi", "vendredi", "samedi"}, "es": {"domingo", "lunes", "martes", "miércoles", "jueves", "viernes", "sábado"}, "it": {"domenica", "lunedì", "martedì", "mercoledì", "giovedì", "venerdì", "sabato"}, "nl": {"zondag", "maandag", "dinsdag", "woensdag", "donderdag", "vrijdag", "zaterdag"}, "pt": {"domingo", "segunda-feira", "terça-feira", "quarta-feira", "quinta-feira", "sexta-feira", "sábado"}, "pl": {"niedziela", "poniedziałek", "wtorek", "środa", "czwartek", "piątek", "sobota"}, "sv": {"söndag", "måndag", "tisdag", "onsdag", "torsdag", "fredag", "lördag"}}
	months = map[string][]string{"de": {"Januar", "Februar", "März", "April", "Mai", "Juni", "Juli", "August", "September", "Oktober", "November", "Dezember"}, "fr": {"janvier", "février", "mars", "avril", "mai", "juin", "juillet", "août", "septembre", "octobre", "novembre", "décembre"}, "es": {"enero", "febrero", "marzo", "abril", "mayo", "junio", "julio", "agosto", "septiembre", "octubre", "noviembre", "diciembre"}, "it": {"gennaio", "febbraio", "marzo", "aprile", "maggio", "giugno", "luglio", "agosto", "settembre", "ottobre", "novembre", "dicembre"}, "nl": {"januari", "februari", "maart", "april", "mei", "juni", "juli", "augustus", "september", "oktober", "november", "december"}, "pt": {"janeiro", "fevereiro", "março", "abril", "maio", "junho", "julho", "agosto", "setembro", "outubro", "novembro", "dezembro"}, "pl": {"stycznia", "lutego", "marca", "kwietnia", "maja", "czerwca", "lipca", "sierpnia", "września", "października", "listopada", "grudnia"}, "sv": {"januari", "februari", "mars", "april", "maj", "juni", "juli", "augusti", "september", "oktober", "november", "december"}}
)

// longDate formats t as Outlook does in a language.
func longDate(lang string, t time.Time) string {
	if days[lang] == nil {
		return t.Format("Monday, January 2, 2006 3:04 PM")
	}

	day := days[lang][t.Weekday()]
	month := months[lang][t.Month()-1]
	switch lang {
	case "de":
		return fmt.Sprintf("%s, %d. %s %s", day, t.Day(), month, t.Format("2006 15:04"))
	case "es", "pt":
		return fmt.Sprintf("%s, %d de %s de %s", day, t.Day(), month, t.Format("2006 15:04"))
	case "sv":
		return fmt.Sprintf("den %d %s %s", t.Day(), month, t.Format("2006 15:04"))
	}

	return fmt.Sprintf("%s %d %s %s", day, t.Day(), month, t.Format("2006 15:04"))
}

// headerLabels holds the localised labels From, Sent, To and Subject.
var headerLabels = map[string][4]string{
	"en": {"From", "Sent", "To", "Subject"}, "de": {"Von", "Gesendet", "An", "Betreff"}, "fr": {"De", "Envoyé", "À", "Objet"},
	"es": {"De", "Enviado", "Para", "Asunto"}, "it": {"Da", "Inviato", "A", "Oggetto"}, "nl": {"Van", "Verzonden", "Aan", "Onderwerp"},
	"pt": {"De", "Enviado", "Para", "Assunto"}, "pl": {"Od", "Wysłano", "Do", "Temat"}, "sv": {"Från", "Skickat", "Till", "Ämne"},
}

func (s Sent) block(lang, between string, bold func(string) string, mail func(string) string) string {
	h := headerLabels[lang]
	colon := ":"
	if lang == "fr" {
		colon = " :"
	}

	return strings.Join([]string{
		bold(h[0]+colon) + " " + mail(s.Name+" <"+s.Addr+">"), bold(h[1]+colon) + " " + longDate(lang, s.Date),
		bold(h[2]+colon) + " " + mail(s.To+" <"+s.ToAddr+">"), bold(h[3]+colon) + " " + mail(s.Subject),
	}, between)
}

// replacer substitutes the placeholders NAME, ADDR, PATRON, SELF and SUBJECT.
func (s Sent) replacer(escape func(string) string) *strings.Replacer {
	return strings.NewReplacer("NAME", escape(s.Name), "ADDR", s.Addr, "PATRON", escape(s.To), "SELF", s.ToAddr, "SUBJECT", escape(s.Subject))
}

// plain returns a plain text client that writes the reply, then head, then the quoted message.
func plain(head string, quote func(string) string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		return text + "\n\n" + s.replacer(same).Replace(head) + quote(s.Text) + "\n", ""
	}
}

func same(s string) string   { return s }
func strong(s string) string { return "<b>" + esc(s) + "</b>" }
