// SPDX-License-Identifier: Apache-2.0

package search

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// highlighted returns the marked parts of an excerpt, separated by spaces.
func highlighted(e desk.Excerpt) string {
	var parts []string
	for _, m := range e.Highlights {
		parts = append(parts, e.Text[m.Start:m.End])
	}
	return strings.Join(parts, " ")
}

func TestMessagesMatchInTheirLanguage(t *testing.T) {
	// Each message maps queries to the text that they highlight, or to "" if they must not match.
	messages := map[string]map[string]string{
		"J'ai emprunté des journaux à l'université": {
			"emprunter": "emprunté", "journal": "journaux", "universités": "l'université",
			"univ*": "l'université", `"à l'université"`: "à l'université", "l'université": "l'université",
		},
		"Ya he renovado los préstamos y pagué las sanciones": {
			"renovar": "renovado", "prestamo": "préstamos", "sanción": "sanciones", "pagar": "pagué",
		},
		"Não consigo fazer as renovações dos cartões": {"renovação": "renovações", "cartao": "cartões"},
		"Kütüphaneden aldığım kitabı kaybettim, cezası nedir? Şifremi de unuttum": {
			"kütüphane": "Kütüphaneden", "kitap": "kitabı", "kitaplar": "kitabı", "ceza": "cezası", "şifre": "Şifremi",
		},
		"kitaplarimi uzatmak istiyorum": {"kitap": "kitaplarimi"},
		"Я загубила квиток у бібліотеці і не маю книжок": {
			"квитка": "квиток", "бібліотека": "бібліотеці", "книжка": "книжок", "загубити": "загубила",
		},
		"Mein Bibliotheksausweis ist weg, die Fernleihgebühren der Bücher sind kein Traum": {
			"Ausweis": "Bibliotheksausweis", "Bibliothek": "Bibliotheksausweis", "Gebühr": "Fernleihgebühren",
			"Fernleihe": "Fernleihgebühren", "Buch": "Bücher", "Raum": "",
		},
		"Die Schluessel sind abgeholt, und die Säumnisgebühr ist bezahlt": {
			"Schlüssel": "Schluessel", "abholen": "abgeholt", "Gebuehren": "Säumnisgebühr",
		},
		"أرسلت رسالتي لفريقكم":                  {"رسالة": "رسالتي", "الفريق": "لفريقكم", "اسم": ""},
		"Ich habe das im Leserkonto verlängert": {"verlängern": "verlängert", "Leser": "Leserkonto"},
		"我想续借这本书可以吗":                            {"书": "书", "書": "书", `"书"`: "书", "續借": "续借", "馆": ""},
		"圖書館幾點開門":                               {"图书馆": "圖書館", "门": "門"},
		"حجزت القاعة ٢٠٤ ورقمي ٠٥٥ ١٢٣ ٤٥٦٧":    {"204": "٢٠٤", "۲۰۴": "٢٠٤", "0551234567": "٠٥٥ ١٢٣ ٤٥٦٧"},
		"Room 317 is free":                      {"٣١٧": "317"},
		"I'll see if I'd need it for the kit":   {"ILL": "", "ID": "", "IT": "", "kitten": "", "I'll": "I'll"},
		"Ask IT about the ILL form from MIT":    {"ill": "ILL", "IT form": "IT form", "MIT form": "form MIT"},
		"She wrote this to us about the printers: nous avons réservé une salle": {
			"réserver printer": "printers réservé",
		},
	}

	x := open(t, DefaultLanguages()...)
	var docs []Doc
	for text := range messages {
		docs = append(docs, line(text, text))
	}
	x.add(docs...)

	for text, queries := range messages {
		for q, want := range queries {
			hits := x.search(q, Options{Mode: All}).Hits
			i := slices.IndexFunc(hits, func(h Hit) bool { return h.ID == text })
			if found := i >= 0; found != (want != "") {
				t.Errorf("%q in %q: found = %t, want %t", q, text, found, !found)
			} else if found && highlighted(hits[i].Text) != want {
				t.Errorf("%q highlights %q, want %q", q, highlighted(hits[i].Text), want)
			}
		}
	}
}

func TestShortMessagesUseTheConversationsLanguage(t *testing.T) {
	x := open(t, DefaultLanguages()...)
	question := &desk.ChatMessage{From: desk.FromPatron, Text: "Bonjour, je cherche une salle pour nous"}
	for name, tc := range map[string]struct {
		doc  Doc
		want string
	}{
		"no hint":         {messageDoc(chatMetadata(&desk.Chat{}), &desk.ChatMessage{}), "en"},
		"chat locale":     {messageDoc(chatMetadata(&desk.Chat{Locale: "fr-CA"}), &desk.ChatMessage{}), "fr"},
		"ticket locale":   {threadWith(&desk.Ticket{Locale: "tr"}).entryDoc(&desk.TicketEntry{}), "tr"},
		"earlier message": {chatDoc(&desk.Chat{}, []*desk.ChatMessage{question}), "fr"},
	} {
		tc.doc.Text = "printer"
		if got := x.analyzerFor(tc.doc).codes(); got != tc.want {
			t.Errorf("%s: got languages %q, want %q", name, got, tc.want)
		}
	}
}

func TestWordRanksAboveItsCompounds(t *testing.T) {
	x := open(t, "en", "de")
	x.add(line("a", "Das ist der Ausweis"), line("b", "Das ist ein Ausweis"), line("c", "Das ist der Gastausweis"))
	if got, want := x.find("Ausweis", Options{}), "b a c"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestWordMatchesItselfInAnyLanguage(t *testing.T) {
	pieces := strings.Fields("l' d’ I'll die the les ları ğ İ ß ões ці ся ок λ 書 ｶ ٣ ال IT e\u0301 - ' \xff ten")
	random := rand.New(rand.NewPCG(1, 2))
	var docs []Doc
	for i := range 200 {
		text := ""
		for range 8 {
			text += pieces[random.IntN(len(pieces))] + strings.Repeat(" ", random.IntN(2))
		}
		docs = append(docs, line("d"+strconv.Itoa(i), text))
	}

	x := open(t, DefaultLanguages()...)
	x.add(docs...)
	for _, d := range docs {
		for word := range strings.FieldsSeq(d.Text) {
			if got := x.find(`"`+word+`" id:`+d.ID, Options{Mode: All}); got != d.ID {
				t.Errorf("%q in %q: got %q, want %q", word, d.Text, got, d.ID)
			}
		}
	}
}
