// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"maps"
	"slices"
	"strings"
)

// Forwards returns clients that forward a message inline, below the user's own text.
func Forwards() []Client {
	all := outlooks()
	for _, from := range []string{"From", "Von", "De", "Od", "Gönderen", "От", "Lähettäjä"} {
		all.add("Gmail, "+from, forwardGmail(from))
	}

	for _, lang := range slices.Sorted(maps.Keys(forwardApple)) {
		all.add("Apple Mail, "+lang, forwardAppleMail(forwardApple[lang], ""))
		all.add("iPhone, "+lang, forwardAppleMail(forwardApple[lang], phoneWords[lang]))
	}

	for _, lang := range slices.Sorted(maps.Keys(forwardThunderbird)) {
		all.add("Thunderbird, "+lang, forwardThunderbirdMail(forwardThunderbird[lang]))
	}

	all.add("Yahoo", forwardYahoo("----- Forwarded Message -----", "From: ", "To: ", "Sent: ", "Subject: "))
	all.add("Yahoo, German", forwardYahoo("----- Weitergeleitete Nachricht -----", "Von: ", "An: ", "Gesendet: ", "Betreff: "))
	all.add("Yahoo, Polish", forwardYahoo("----- Przekazana wiadomość -----", "Od: ", "Do: ", "Wysłano: ", "Temat: "))
	all.add("GMX", freemail("Gesendet:", "Freitag, 18. Dezember 2026 um 09:14 Uhr", "Von:", "An:", "Betreff:"))
	all.add("GMX, English", freemail("Sent:", "Friday, December 18, 2026 at 9:14 AM", "From:", "To:", "Subject:"))
	all.add("Proton", forwardProton("------- Forwarded Message -------", "From: ", "Date: On Friday, December 18th, 2026 at 9:14 AM", "Subject: ", "To: "))
	all.add("Proton, Spanish", forwardProton("------- Mensaje reenviado -------", "De: ", "Fecha: El viernes, 18 de diciembre de 2026 a las 9:14", "Asunto: ", "Para: "))
	all.add("Samsung", samsung("Sent from my Galaxy", "-------- Original message --------", "From: %s <%s> ", "Date: 18/12/2026  09:14  (GMT+00:00) ", "To: ", "Subject: "))
	return append(all, forwardPlain()...)
}

// forwardPlain returns plain text clients that write a separator and a header block.
func forwardPlain() (all clients) {
	all.add("Zimbra", plain("----- Forwarded Message -----\nFrom: \"NAME\" <ADDR>\nTo: \"PATRON\" <SELF>\nSent: Friday, December 18, 2026 9:14:00 AM\nSubject: SUBJECT\n\n", same))
	all.add("Zimbra, French", plain("----- Mail transféré -----\nDe: \"NAME\" <ADDR>\nÀ: \"PATRON\" <SELF>\nEnvoyé: Vendredi 18 Décembre 2026 09:14:00\nObjet: SUBJECT\n\n", same))
	all.add("K-9", plain("-------- Original Message --------\nFrom: NAME <ADDR>\nSent: December 18, 2026 9:14:00 AM UTC\nTo: SELF\nSubject: SUBJECT\n\n", same))
	all.add("K-9, German", plain("-------- Ursprüngliche Nachricht --------\nVon: NAME <ADDR>\nGesendet: 18. Dezember 2026 09:14:00 MEZ\nAn: SELF\nBetreff: SUBJECT\n\n", same))
	all.add("Roundcube", plain("-------- Original Message --------\nSubject: SUBJECT\nDate: 2026-12-18 09:14\nFrom: NAME <ADDR>\nTo: SELF\n\n", same))
	all.add("Roundcube, Czech", plain("-------- Původní zpráva --------\nPředmět: SUBJECT\nDatum: 2026-12-18 09:14\nOd: NAME <ADDR>\nKomu: SELF\n\n", same))
	all.add("Evolution", plain("-------- Forwarded Message --------\nFrom: NAME <ADDR>\nTo: PATRON <SELF>\nSubject: SUBJECT\nDate: Fri, 18 Dec 2026 09:14:00 +0000\n\n", same))
	all.add("KMail", plain("----------  Forwarded Message  ----------\n\nSubject: SUBJECT\nDate: Friday, 18 December 2026, 09:14:00 CET\nFrom: NAME <ADDR>\nTo: SELF\n\n", same))
	all.add("Claws", plain("Begin forwarded message:\n\nDate: Fri, 18 Dec 2026 09:14:00 +0000\nFrom: NAME <ADDR>\nTo: SELF\nSubject: SUBJECT\n\n\n\n", same))
	all.add("Mutt", plain("----- Forwarded message from NAME <ADDR> -----\n\nDate: Fri, 18 Dec 2026 09:14:00 +0000\nFrom: NAME <ADDR>\nTo: SELF\nSubject: SUBJECT\n\n", same))
	all.add("Notes", plain("----- Forwarded by Mara Test/Patron on 18/12/2026 10:00 -----\n\nFrom:\tNAME <ADDR>\nTo:\tSELF\nDate:\t18/12/2026 09:14\nSubject:\tSUBJECT\n\n", same))
	all.add("eM Client", plain("------ Forwarded Message ------\nFrom \"NAME\" <ADDR>\nTo \"PATRON\" <SELF>\nDate 18/12/2026 09:14:00\nSubject SUBJECT\n\n", same))
	all.add("Fastmail", plain("----- Original message -----\nFrom: NAME <ADDR>\nTo: SELF\nSubject: SUBJECT\nDate: Friday, 18 December 2026 9:14 AM\n\n", same))
	all.add("Zoho", plain("============ Forwarded message ============\nFrom: NAME <ADDR>\nTo: <SELF>\nDate: Fri, 18 Dec 2026 09:14:00 +0000\nSubject: SUBJECT\n============ Forwarded message ============\n\n", same))
	all.add("Mail.ru", plain("-------- Пересылаемое сообщение --------\nОт: NAME <ADDR>\nКому: SELF\nДата: Пятница, 18 декабря 2026, 9:14 +03:00\nТема: SUBJECT\n\n", same))
	all.add("Yandex", plain("-------- Пересылаемое сообщение --------\n18.12.2026, 09:14, \"NAME\" <ADDR>:\n\n", same))
	all.add("T-Online", plain("-----Original-Nachricht-----\nBetreff: SUBJECT\nDatum: 2026-12-18T09:14:00+0100\nVon: \"NAME\" <ADDR>\nAn: \"SELF\" <SELF>\n\n", same))
	all.add("the sender's name only", plain("From: NAME\nSent: 18 December 2026 09:14\nTo: PATRON\nSubject: SUBJECT\n\n", same))
	return all
}

func forwardGmail(from string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		line := "---------- Forwarded message ---------"
		date := "Date: Fri, Dec 18, 2026 at 9:14 AM"
		return text + "\n\n" + line + "\n" + from + ": " + s.Name + " <" + s.Addr + ">\n" + date + "\nSubject: " + s.Subject + "\nTo: <" + s.ToAddr + ">\n\n\n" + s.Text + "\n",
			`<div dir="ltr">` + br(text) + `<br><br><div class="gmail_quote gmail_quote_container"><div dir="ltr" class="gmail_attr">` + line + "<br>" + from + `: <strong class="gmail_sendername" dir="auto">` + esc(s.Name) + `</strong> <span dir="auto">&lt;<a href="mailto:` + s.Addr + `">` + s.Addr + "</a>&gt;</span><br>" +
				date + "<br>Subject: " + esc(s.Subject) + `<br>To:  &lt;<a href="mailto:` + s.ToAddr + `">` + s.ToAddr + "</a>&gt;<br></div><br><br>" + s.HTML + "</div></div>"
	}
}

// forwardWords holds a localised forward separator and field labels.
type forwardWords struct{ line, from, subject, date, to string }

var (
	forwardApple = map[string]forwardWords{
		"en": {"Begin forwarded message:", "From:", "Subject:", "Date: 18 December 2026 at 09:14:00 GMT", "To:"},
		"de": {"Anfang der weitergeleiteten Nachricht:", "Von:", "Betreff:", "Datum: 18. Dezember 2026 um 09:14:00 MEZ", "An:"},
		"fr": {"Début du message réexpédié :", "De:", "Objet:", "Date: 18 décembre 2026 à 09:14:00 UTC+1", "À:"},
		"es": {"Inicio del mensaje reenviado:", "De:", "Asunto:", "Fecha: 18 de diciembre de 2026, 9:14:00 CET", "Para:"},
		"nl": {"Begin doorgestuurd bericht:", "Van:", "Onderwerp:", "Datum: 18 december 2026 om 09:14:00 CET", "Aan:"},
		"da": {"Start på videresendt besked:", "Fra:", "Emne:", "Dato: 18. december 2026 kl. 09.14.00 CET", "Til:"},
	}
	forwardThunderbird = map[string]forwardWords{
		"en": {"Forwarded Message", "From:", "Subject:", "Date:", "To:"}, "de": {"Weitergeleitete Nachricht", "Von:", "Betreff:", "Datum:", "An:"},
		"fr": {"Message transféré", "De :", "Sujet :", "Date :", "Pour :"}, "it": {"Messaggio inoltrato", "Mittente:", "Oggetto:", "Data:", "A:"},
		"hu": {"Továbbított üzenet", "Feladó:", "Tárgy:", "Dátum:", "Címzett:"}, "uk": {"Переслане повідомлення", "Від:", "Тема:", "Дата:", "Кому:"},
	}
)

func forwardAppleMail(w forwardWords, phone string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		fields := [][2]string{{w.from, s.Name + " <" + s.Addr + ">"}, {w.subject, s.Subject}, {w.date, ""}, {w.to, s.ToAddr}}
		plain, page := "", ""
		for _, f := range fields {
			plain += strings.TrimSpace(f[0]+" "+f[1]) + "\n"
			page += `<div style="margin: 0px;"><span style="font-family: Helvetica;"><b>` + esc(f[0]) + " </b></span><span>" + esc(f[1]) + "<br></span></div>"
		}

		if phone != "" { // the iPhone also quotes the separator
			return text + "\n\n" + phone + "\n\n" + quoteLines(w.line+"\n\n"+plain+"\n"+s.Text) + "\n", `<html><body dir="auto">` + br(text) + `<br><br><div dir="ltr">` + esc(phone) + `</div><div dir="ltr"><br>` + esc(w.line) + `<br><br></div><blockquote type="cite"><div dir="ltr">` + page + "<br></div></blockquote>" +
				`<blockquote type="cite"><div dir="ltr">` + s.HTML + "</div></blockquote></body></html>"
		}
		return text + "\n\n" + w.line + "\n\n" + quoteLines(plain+"\n"+s.Text) + "\n", `<html><body>` + br(text) + `<br id="lineBreakAtBeginningOfMessage"><div><br><blockquote type="cite"><div>` + esc(w.line) + `</div><br class="Apple-interchange-newline">` + page + "<br><div>" + s.HTML + "</div></blockquote></div><br></body></html>"
	}
}

func forwardThunderbirdMail(w forwardWords) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		line := "-------- " + w.line + " --------"
		plain, page := "", ""
		for _, f := range [][2]string{{w.subject, s.Subject}, {w.date, "Fri, 18 Dec 2026 09:14:00 +0000"}, {w.from, s.Name + " <" + s.Addr + ">"}, {w.to, s.ToAddr}} {
			plain += f[0] + " \t" + f[1] + "\n"
			page += `<tr><th valign="BASELINE" align="RIGHT" nowrap="nowrap">` + esc(f[0]) + " </th><td>" + esc(f[1]) + "</td></tr>"
		}
		return text + "\n\n\n" + line + "\n" + plain + "\n\n\n" + s.Text, `<!DOCTYPE html><html><body><p>` + br(text) + `</p><div class="moz-forward-container"><br><br>` + line + `<table class="moz-email-headers-table" cellspacing="0" cellpadding="0" border="0"><tbody>` + page + "</tbody></table><br><br>" + s.HTML + "</div></body></html>"
	}
}

func forwardYahoo(line, from, to, date, subject string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		fields := []string{from + s.Name + " <" + s.Addr + ">", to + `"` + s.ToAddr + `" <` + s.ToAddr + ">", date + "Friday, December 18, 2026 at 09:14:00 AM GMT", subject + s.Subject}
		page := ""
		for _, f := range fields {
			page += "<div>" + esc(f) + "</div>"
		}
		return " " + text + "\n   " + line + " " + strings.Join(fields, "") + "\n " + strings.ReplaceAll(s.Text, "\n", "\n ") + "  ", `<html><body><div class="ydp1yahoo-style-wrap">` + tagLines(text, `<div dir="ltr">`, "<br>", "</div>") + `<div><br></div></div><div id="ydp2yahoo_quoted_1" class="ydp2yahoo_quoted"><div><div>` + line + "</div>" + page + "<div><br></div><div>" + s.HTML + "</div></div></div></body></html>"
	}
}

func forwardProton(line, from, date, subject, to string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		head := []string{line, from + s.Name + " <" + s.Addr + ">", date, subject + s.Subject, to + s.ToAddr}
		return text + "\n\n" + strings.Join(head, "\n") + "\n\n" + quoteLines(s.Text) + "\n", tagLines(text, "<div>", "<br>", "</div>") + `<div><br></div><div class="protonmail_quote">` + strings.ReplaceAll(esc(strings.Join(head, "\n")), "\n", "<br>") + `<br><br><blockquote class="protonmail_quote" type="cite">` + s.HTML + "</blockquote><br></div>"
	}
}
