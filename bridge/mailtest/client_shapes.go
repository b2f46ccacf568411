// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"fmt"
	"strings"
)

// clients builds a list of Client values.
type clients []Client

func (all *clients) add(name string, answer func(text string, s Sent) (plain, page string)) {
	*all = append(*all, Client{name, answer})
}

// outlooks returns the Outlook variants that format forwards and replies alike.
func outlooks() (all clients) {
	for _, lang := range []string{"en", "de", "fr", "es", "it", "nl", "pt", "pl", "sv"} {
		all.add("Outlook for the desktop, "+lang, outlookDesktop(lang))
		all.add("Outlook on the web, "+lang, outlookWeb(lang))
	}
	all.add("Outlook for Android", outlookMobile("Get Outlook for Android", "https://aka.ms/AAb9ysg", "en"))
	all.add("Outlook for iOS, German", outlookMobile("Outlook für iOS beziehen", "https://aka.ms/o0ukef", "de"))
	return all
}

// Clients returns common email clients, all of which top-post and quote the whole message.
func Clients() []Client {
	all := outlooks()
	all.add("Outlook, plain text", func(text string, s Sent) (string, string) {
		return text + "\n\n-----Original Message-----\n" + s.block("en", "\n", same, same) + "\n\n" + s.Text, ""
	})

	all.add("Outlook for Mac", func(text string, s Sent) (string, string) {
		date := s.Date.Format("Monday, 2 January 2006 at 15:04")
		head := "From: " + s.Name + " <" + s.Addr + ">\nDate: " + date + "\nTo: " + s.To + " <" + s.ToAddr + ">\nSubject: " + s.Subject
		return text + "\n\n" + head + "\n" + unquoteLines(s.Text), tagLines(text, `<p class="MsoNormal"><span style="font-size:11.0pt">`, "<o:p>&nbsp;</o:p>", "<o:p></o:p></span></p>") +
			`<div id="mail-editor-reference-message-container"><div><div style="border:none;border-top:solid #B5C4DF 1.0pt;padding:3.0pt 0cm 0cm 0cm"><p class="MsoNormal" style="margin-bottom:12.0pt"><b><span style="color:black">From: </span></b><span>` +
			esc(s.Name+" <"+s.Addr+">") + "<br><b>Date: </b>" + date + "<br><b>To: </b>" + esc(s.To) + "<br><b>Subject: </b>" + esc(s.Subject) + "<o:p></o:p></span></p></div>" + s.HTML + "</div></div>"
	})

	for lang, intro := range gmailWords {
		all.add("Gmail, "+lang, gmail(intro))
	}

	all.add("Gmail for Android", func(text string, s Sent) (string, string) {
		intro := fmt.Sprintf("On Fri, 18 Dec 2026, 09:14 %s, <%s> wrote:", s.Name, s.Addr)
		return text + "\n\n" + wrapped(intro, 76) + "\n\n" + quoteLines(wrapped(s.Text, 76)) + "\n", `<div dir="auto">` + tagLines(text, `<div dir="auto">`, "<br>", "</div>") + `</div><br><div class="gmail_quote"><div dir="ltr" class="gmail_attr">` +
			esc(intro) + "<br></div><blockquote class=\"gmail_quote\" style=\"margin:0 0 0 .8ex;border-left:1px #ccc solid;padding-left:1ex\">" + s.HTML + "</blockquote></div>"
	})

	for lang, intro := range appleWords {
		all.add("Apple Mail, "+lang, appleMail(intro, ""))
		all.add("iPhone, "+lang, appleMail(intro, phoneWords[lang]))
	}

	for lang, intro := range thunderbirdWords {
		all.add("Thunderbird, "+lang, thunderbird(intro))
	}

	all.add("Yahoo", yahoo("On Friday, December 18, 2026 at 09:14:00 AM GMT, %s <%s> wrote:", ""))
	all.add("Yahoo, German", yahoo("Am Freitag, 18. Dezember 2026 um 09:14:00 MEZ hat %s <%s> Folgendes geschrieben:", ""))
	all.add("Yahoo for iPhone", yahoo("On Friday, December 18, 2026, 9:14 AM, %s <%s> wrote:", "Sent from Yahoo Mail for iPhone"))
	all.add("Samsung", samsung("Sent from my Galaxy", "-------- Original message --------", "From: %s <%s> ", "Date: 18/12/2026  09:14  (GMT+00:00) ", "To: ", "Subject: "))
	all.add("Samsung, German", samsung("Von meinem Galaxy gesendet", "-------- Ursprüngliche Nachricht --------", "Von: %s <%s> ", "Datum: 18.12.26  09:14  (GMT+01:00) ", "An: ", "Betreff: "))
	all.add("Samsung, French", samsung("Envoyé depuis mon appareil Galaxy", "-------- Message d'origine --------", "De : %s <%s> ", "Date : 18/12/2026  09:14  (GMT+01:00) ", "À : ", "Objet : "))

	all.add("K-9", func(text string, s Sent) (string, string) {
		intro := fmt.Sprintf("On December 18, 2026 9:14:00 AM UTC, %s <%s> wrote:", s.Name, s.Addr)
		return text + "\n\n" + intro + "\n" + quoteLines(s.Text) + "\n", `<!DOCTYPE html><html><body><div dir="auto">` + br(text) + `</div><br><br><div class="gmail_quote"><div dir="auto">` + esc(intro) +
			`</div><blockquote class="gmail_quote" style="margin: 0pt 0pt 0pt 0.8ex; border-left: 1px solid rgb(204, 204, 204); padding-left: 1ex;">` + s.HTML + "</blockquote></div></body></html>"
	})

	all.add("K-9, German, plain", func(text string, s Sent) (string, string) {
		return text + "\n\nAm 18. Dezember 2026 09:14:00 MEZ schrieb " + s.Name + " <" + s.Addr + ">:\n" + quoteLines(s.Text) + "\n-- \nDiese Nachricht wurde von meinem Android-Gerät mit K-9 Mail gesendet.\n", ""
	})

	all.add("Proton", proton("On Friday, December 18th, 2026 at 9:14 AM, %s <%s> wrote:", "Sent with [Proton Mail](https://proton.me/mail/home) secure email.", `Sent with <a href="https://proton.me/mail/home" target="_blank">Proton Mail</a> secure email.`))
	all.add("Proton for phones, German", proton("Am Fr., 18. Dez. 2026 um 09:14, %s <%s> schrieb:", "Von Proton Mail Mobile gesendet", `Von <a href="https://proton.me/mail/home">Proton Mail</a> Mobile gesendet`))
	all.add("web.de", freemail("Gesendet:", "Freitag, 18. Dezember 2026 um 09:14 Uhr", "Von:", "An:", "Betreff:"))
	all.add("GMX, English", freemail("Sent:", "Friday, December 18, 2026 at 9:14 AM", "From:", "To:", "Subject:"))
	all.add("GMX, the new one", func(text string, s Sent) (string, string) {
		return "", `<html><head></head><body><div style="font-family: Verdana;font-size: 12.0px;">` + tagLines(text, "<div>", "&nbsp;", "</div>") + `<div>&nbsp;</div><div id="sub-body-container" style="margin: 10px 5px 5px 10px; padding: 10px 0px 10px 10px; border-left: 2px solid rgb(195, 217, 229);">` +
			`<div style="margin: 0px 0px 10px;"><div><b>Gesendet: </b>Freitag, 18. Dezember 2026 um 09:14</div><div><b>Von: </b>` + esc(`"`+s.Name+`" <`+s.Addr+">") + "</div><div><b>An: </b>" + esc(s.ToAddr) + "</div><div><b>Betreff: </b>" + esc(s.Subject) + `</div></div><div name="quoted-content">` + s.HTML + "</div></div></div></body></html>"
	})

	return append(all, moreClients()...)
}

// moreClients returns less common clients.
func moreClients() (all clients) {
	narrow := func(s string) string { return quoteLines(wrapped(s, 72)) }
	all.add("Mutt", plain("On Fri, Dec 18, 2026 at 09:14:00AM +0000, NAME <ADDR> wrote:\n", narrow))
	all.add("Evolution", plain("On Fri, 2026-12-18 at 09:14 +0000, NAME <ADDR> wrote:\n", narrow))
	all.add("KMail", plain("On Friday, 18 December 2026 09:14:00 CET NAME <ADDR> wrote:\n", narrow))
	all.add("Claws", plain("On Fri, 18 Dec 2026 09:14:00 +0000\nNAME <ADDR> wrote:\n\n", narrow))
	all.add("Horde, German", plain("Zitat von NAME <ADDR>:\n\n", narrow))
	all.add("Horde", plain("Quoting NAME <ADDR>:\n\n", narrow))
	all.add("Roundcube, plain", plain("On 2026-12-18 09:14, NAME wrote:\n", narrow))
	all.add("Roundcube", func(text string, s Sent) (string, string) {
		return "", "<html><body><p>" + strings.ReplaceAll(br(text), "<br><br>", "</p>\n<p>") + `</p><p id="reply-intro">On 2026-12-18 09:14, ` + esc(s.Name) + ` wrote:</p><blockquote type="cite" style="padding: 0 0.4em; border-left: #1010ff 2px solid; margin: 0"><div id="replybody1">` + s.HTML + "</div></blockquote></body></html>"
	})

	all.add("Zimbra", func(text string, s Sent) (string, string) {
		head := "From: \"" + s.Name + "\" <" + s.Addr + ">\nTo: \"" + s.To + "\" <" + s.ToAddr + ">\nSent: Friday, December 18, 2026 9:14:00 AM\nSubject: " + s.Subject
		return text + "\n\n" + head + "\n\n" + s.Text, `<html><body><div style="font-family: arial; font-size: 12pt; color: #000000">` + tagLines(text, "<div>", "<br>", "</div>") + `<div><br></div><hr id="zwchr" data-marker="__DIVIDER__"><div data-marker="__HEADERS__"><b>From: </b>` +
			strings.Join(strings.Split(esc(strings.TrimPrefix(head, "From: ")), "\n"), "<br>") + `<br></div><div data-marker="__QUOTED_TEXT__">` + s.HTML + "</div></div></body></html>"
	})

	all.add("eM Client", func(text string, s Sent) (string, string) {
		head := "From \"" + s.Name + "\" <" + s.Addr + ">\nTo \"" + s.To + "\" <" + s.ToAddr + ">\nDate 18/12/2026 09:14:00\nSubject " + s.Subject
		return text + "\n\n------ Original Message ------\n" + head + "\n\n" + quoteLines(s.Text), "<html><body>" + tagLines(text, "<div>", "<br>", "</div>") + `<div><br></div><div>------ Original Message ------</div><div>` + strings.ReplaceAll(esc(head), "\n", "</div><div>") +
			`</div><div><br></div><div id="x1"><blockquote cite="x" type="cite" class="cite2">` + s.HTML + "</blockquote></div></body></html>"
	})

	all.add("Fastmail", func(text string, s Sent) (string, string) {
		intro := "On Fri, 18 Dec 2026, at 9:14 AM, " + s.Name + " wrote:"
		return text + "\n\n" + intro + "\n" + quoteLines(s.Text), "<!DOCTYPE html><html><body>" + tagLines(text, "<div>", "<br>", "</div>") + "<div><br></div><div>" + esc(intro) + `</div><blockquote type="cite" id="qt" style="">` + s.HTML + "</blockquote></body></html>"
	})

	all.add("Zoho", func(text string, s Sent) (string, string) {
		intro := "---- On Fri, 18 Dec 2026 09:14:00 +0000 " + s.Name + " <" + s.Addr + "> wrote ---"
		return text + "\n\n\n\n" + intro + "\n\n" + s.Text, `<html><body><div style="font-family: Verdana">` + tagLines(text, "<div>", "<br>", "</div>") + `<div class="zmail_extra_hr" style="border-top: 1px solid rgb(204, 204, 204); height: 0px;"><br></div><div class="zmail_extra" data-zbluepencil-ignore="true"><div><br></div><div id="Zm-_Id_-Sgn1">` +
			esc(intro) + `<br></div><div><br></div><blockquote id="blockquote_zmail" style="margin: 0px;">` + s.HTML + "</blockquote></div></div></body></html>"
	})

	all.add("Tuta", func(text string, s Sent) (string, string) {
		intro := "18 Dec 2026, 09:14 by " + s.Addr + ":"
		return "", `<html><head></head><body>` + tagLines(text, `<div dir="auto">`, "<br>", "</div>") + `<div dir="auto"><br></div><div dir="auto">` + esc(intro) + `<br></div><blockquote class="tutanota_quote" style="border-left: 1px solid #93A3B8; padding-left: 10px; margin-left: 5px;">` + s.HTML + "</blockquote></body></html>"
	})

	all.add("Yandex", func(text string, s Sent) (string, string) {
		intro := `18.12.2026, 09:14, "` + s.Name + `" <` + s.Addr + ">:"
		return "", tagLines(text, "<div>", "\u00a0", "</div>") + "<div>\u00a0</div><div>" + esc(intro) + "</div><blockquote>" + s.HTML + "</blockquote>"
	})

	all.add("Mail.ru", func(text string, s Sent) (string, string) {
		intro := "Пятница, 18 декабря 2026, 9:14 +03:00 от " + s.Name + " <" + s.Addr + ">:"
		return text + "\n\n" + intro + "\n\n" + quoteLines(s.Text), "<HTML><BODY>" + tagLines(text, "<div>", "&nbsp;", "</div>") + `<div>&nbsp;</div><blockquote style="border-left:1px solid #0857A6;margin:10px;padding:0 0 0 10px;">` + esc(intro) + "<br>&nbsp;<div>" + s.HTML + "</div></blockquote></BODY></HTML>"
	})

	all.add("Notes", func(text string, s Sent) (string, string) {
		return text + "\n\n\n\nFrom:\t" + s.Name + " <" + s.Addr + ">\nTo:\t" + s.To + " <" + s.ToAddr + ">\nDate:\t18/12/2026 09:14\nSubject:\t" + s.Subject + "\n\n\n\n" + s.Text, ""
	})

	all.add("Orange", func(text string, s Sent) (string, string) {
		return text + "\n\n\n> Message du 18/12/26 09:14\n> De : \"" + s.Name + "\" <" + s.Addr + ">\n> A : " + s.ToAddr + "\n> Copie à : \n> Objet : " + s.Subject + "\n>\n" + quoteLines(s.Text), ""
	})

	all.add("Free, webmail", plain("Le 18/12/2026 à 09:14, NAME <ADDR> a écrit :\n\n", narrow))
	all.add("Libero", func(text string, s Sent) (string, string) {
		return "", `<html><head></head><body><p>` + br(text) + `</p><br><blockquote type="cite" style="border-left:1px solid #999;padding-left:10px;">Il 18/12/2026 09:14 CET ` + esc(s.Name+" <"+s.Addr+">") + ` ha scritto:<br>&nbsp;<br>&nbsp;` + s.HTML + "</blockquote></body></html>"
	})

	all.add("Spark", func(text string, s Sent) (string, string) {
		intro := "On 18 Dec 2026 at 09:14 +0000, " + s.Name + " <" + s.Addr + ">, wrote:"
		return text + "\n" + intro + "\n" + quoteLines(s.Text), `<html><body><div name="messageBodySection">` + tagLines(text, `<div dir="auto">`, "<br>", "</div>") + `</div><div name="messageReplySection">` + esc(intro) + `<br/><blockquote type="cite" style="border-left-color: grey; border-left-width: thin; border-left-style: solid; margin: 5px 5px;padding-left: 10px;">` + s.HTML + "</blockquote></div></body></html>"
	})

	all.add("HTML whose marks were lost", func(text string, s Sent) (string, string) {
		return "", "<div>" + br(text) + "</div><div><br></div><div>On 18 Dec 2026, at 09:14, " + esc(s.Name+" <"+s.Addr+">") + " wrote:</div><div><br></div><div>" + s.HTML + "</div>"
	})
	return all
}

func outlookDesktop(lang string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		return text + "\n\n" + s.block(lang, "\n", same, same) + "\n\n" + unquoteLines(s.Text), `<html xmlns:o="urn:schemas-microsoft-com:office:office"><head><style><!-- p.MsoNormal {margin:0cm;} --></style></head><body lang="EN-GB"><div class="WordSection1">` +
			tagLines(text, `<p class="MsoNormal"><span style="mso-fareast-language:EN-US">`, "<o:p>&nbsp;</o:p>", "<o:p></o:p></span></p>") + `<p class="MsoNormal"><o:p>&nbsp;</o:p></p><div><div style="border:none;border-top:solid #E1E1E1 1.0pt;padding:3.0pt 0cm 0cm 0cm"><p class="MsoNormal">` +
			s.block(lang, "<br>", strong, esc) + "<o:p></o:p></p></div></div><p class=\"MsoNormal\"><o:p>&nbsp;</o:p></p>" + s.HTML + "</div></body></html>"
	}
}

func outlookWeb(lang string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		return text + "\n\n________________________________\n" + s.block(lang, "\n", same, same) + "\n\n" + unquoteLines(s.Text), `<html><head></head><body dir="ltr">` + tagLines(text, `<div class="elementToProof" style="font-family: Aptos, sans-serif; font-size: 12pt; color: rgb(0, 0, 0);">`, "<br>", "</div>") +
			`<div class="elementToProof"><br></div><div id="appendonsend"></div><hr style="display:inline-block;width:98%" tabindex="-1"><div id="divRplyFwdMsg" dir="ltr"><font face="Calibri, sans-serif" style="font-size:11pt" color="#000000">` +
			s.block(lang, "<br>", strong, esc) + "</font><div>&nbsp;</div></div><div>" + s.HTML + "</div></body></html>"
	}
}

func outlookMobile(line, link, lang string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		return text + "\n\n" + line + "<" + link + ">\n________________________________\n" + s.block(lang, "\n", same, same) + "\n\n" + unquoteLines(s.Text), "<html><body>" + tagLines(text, `<div dir="auto" style="font-family: Aptos, sans-serif;">`, "<br>", "</div>") +
			`<div id="ms-outlook-mobile-body-separator-line" dir="auto"><br></div><div id="ms-outlook-mobile-signature" dir="auto"><a href="` + link + `">` + esc(line) + `</a></div><hr style="display:inline-block;width:98%" tabindex="-1"><div id="divRplyFwdMsg" dir="ltr"><font face="Calibri, sans-serif">` +
			s.block(lang, "<br>", strong, esc) + "</font><div>&nbsp;</div></div>" + s.HTML + "</body></html>"
	}
}

var gmailWords = map[string]string{
	"en": "On Fri, Dec 18, 2026 at 9:14 AM %s <%s> wrote:", "de": "Am Fr., 18. Dez. 2026 um 09:14 Uhr schrieb %s <%s>:", "fr": "Le ven. 18 déc. 2026 à 09:14, %s <%s> a écrit :",
	"es": "El vie, 18 dic 2026 a las 9:14, %s (<%s>) escribió:", "it": "Il giorno ven 18 dic 2026 alle ore 09:14 %s <%s> ha scritto:", "pt": "Em sex., 18 de dez. de 2026 às 09:14, %s <%s> escreveu:",
	"tr": "%s <%s>, 18 Ara 2026 Cum, 09:14 tarihinde şunu yazdı:", "uk": "пт, 18 груд. 2026 р. о 09:14 %s <%s> пише:", "zh": "%s <%s> 于2026年12月18日周五 09:14写道：", "ar": "في الجمعة، 18 ديسمبر 2026 في 9:14 ص تمت كتابة ما يلي بواسطة %s <%s>:",
}

func gmail(intro string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		intro := fmt.Sprintf(intro, s.Name, s.Addr)
		return text + "\n\n" + wrapped(intro, 76) + "\n\n" + quoteLines(wrapped(s.Text, 76)) + "\n", `<div dir="ltr">` + tagLines(text, "<div>", "<br>", "</div>") + `</div><br><div class="gmail_quote gmail_quote_container"><div dir="ltr" class="gmail_attr">` + esc(intro) +
			`<br></div><blockquote class="gmail_quote" style="margin:0px 0px 0px 0.8ex;border-left:1px solid rgb(204,204,204);padding-left:1ex"><u></u>` + s.HTML + "</blockquote></div>"
	}
}

var (
	appleWords = map[string]string{
		"en": "On 18 Dec 2026, at 09:14, %s <%s> wrote:", "de": "Am 18.12.2026 um 09:14 schrieb %s <%s>:", "fr": "Le 18 déc. 2026 à 09:14, %s <%s> a écrit :", "es": "El 18 dic 2026, a las 9:14, %s <%s> escribió:",
		"nl": "Op 18 dec 2026, om 09:14 heeft %s <%s> het volgende geschreven:", "da": "Den 18. dec. 2026 kl. 09.14 skrev %s <%s>:",
	}
	phoneWords = map[string]string{
		"en": "Sent from my iPhone", "de": "Von meinem iPhone gesendet", "fr": "Envoyé de mon iPhone", "es": "Enviado desde mi iPhone", "nl": "Verstuurd vanaf mijn iPhone", "da": "Sendt fra min iPhone",
	}
	thunderbirdWords = map[string]string{
		"en": "On 18/12/2026 09:14, %s wrote:", "de": "Am 18.12.26 um 09:14 schrieb %s:", "fr": "Le 18/12/2026 à 09:14, %s a écrit :", "es": "El 18/12/26 a las 9:14, %s escribió:",
		"it": "Il 18/12/2026 09:14, %s ha scritto:", "cs": "Dne 18. 12. 26 v 9:14 %s napsal(a):",
	}
)

func appleMail(intro, phone string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		intro := fmt.Sprintf(intro, s.Name, s.Addr)
		if phone == "" {
			return text + "\n\n" + quoteLines(intro+"\n\n"+s.Text) + "\n", `<html><head></head><body style="overflow-wrap: break-word;">` + br(text) + `<br id="lineBreakAtBeginningOfMessage"><div><br><blockquote type="cite"><div>` + esc(intro) + `</div><br class="Apple-interchange-newline"><div>` + s.HTML + "</div></blockquote></div><br></body></html>"
		}
		return text + "\n\n" + phone + "\n\n" + quoteLines(intro+"\n\n"+s.Text) + "\n", `<html><head></head><body dir="auto">` + br(text) + `<br id="lineBreakAtBeginningOfSignature"><div dir="ltr">` + esc(phone) + `</div><div dir="ltr"><br><blockquote type="cite">` + esc(intro) + `<br><br></blockquote></div><blockquote type="cite"><div dir="ltr">` + s.HTML + "</div></blockquote></body></html>"
	}
}

func thunderbird(intro string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		intro := fmt.Sprintf(intro, s.Name)
		return text + "\n\n" + intro + "\n" + quoteLines(s.Text) + "\n", `<!DOCTYPE html><html><head></head><body><p>` + strings.ReplaceAll(br(text), "<br><br>", "</p>\n<p>") + `</p><div class="moz-cite-prefix">` + esc(intro) + `<br></div><blockquote type="cite" cite="mid:x@library.example">` + s.HTML + "</blockquote></body></html>"
	}
}

func yahoo(intro, phone string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		intro := fmt.Sprintf(intro, s.Name, s.Addr)
		signed := ""
		signedPage := ""
		if phone != "" {
			signed = "\n\n" + phone
			signedPage = `<br><br><a href="https://mail.onelink.me/107872968">` + esc(phone) + "</a><br>"
		}
		return " " + text + signed + "\n    " + intro + "  \n \n " + strings.ReplaceAll(unquoteLines(s.Text), "\n", "\n ") + "  ", `<html><head></head><body><div class="ydp1yahoo-style-wrap" style="font-family:Helvetica;font-size:13px;">` + tagLines(text, `<div dir="ltr" data-setdir="false">`, "<br>", "</div>") + signedPage + `<div><br></div></div><div id="ydp2yahoo_quoted_1" class="ydp2yahoo_quoted"><div style="color:#26282a;"><div>` + esc(intro) + `</div><div><br></div><div><br></div><div><div id="ydp3yiv1">` + s.HTML + "</div></div></div></div></body></html>"
	}
}

func samsung(phone, original, from, date, to, subject string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		from := fmt.Sprintf(from, s.Name, s.Addr)
		return text + "\n\n\n" + phone + "\n\n" + original + from + date + to + s.To + " <" + s.ToAddr + "> " + subject + s.Subject + " \n" + unquoteLines(s.Text) + "\n", `<html><head></head><body dir="auto"><div dir="auto">` + br(text) + `</div><div dir="auto"><br></div><div dir="auto"><br></div><div id="composer_signature" dir="auto"><div style="font-size:12px;color:#575757">` + esc(phone) +
			`</div></div><div dir="auto"><br></div><div><br></div><div align="left" dir="auto" style="font-size:100%;color:#000000"><div>` + esc(original) + "</div><div>" + esc(from) + "</div><div>" + esc(date) + "</div><div>" + esc(to+s.To+" <"+s.ToAddr+"> ") + "</div><div>" + esc(subject+s.Subject) + " </div><div><br></div></div>" + s.HTML + "</body></html>"
	}
}

func proton(intro, line, linePage string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		intro := fmt.Sprintf(intro, s.Name, s.Addr)
		return text + "\n\n" + line + "\n\n" + intro + "\n\n" + quoteLines(s.Text) + "\n", tagLines(text, `<div style="font-family: Arial, sans-serif; font-size: 14px;">`, "<br>", "</div>") + `<div style="font-family: Arial, sans-serif; font-size: 14px;"><br></div><div class="protonmail_signature_block" style="font-size: 14px;"><div class="protonmail_signature_block-proton">` + linePage +
			`</div></div><div><br></div><div class="protonmail_quote">` + esc(intro) + `<br><blockquote class="protonmail_quote" type="cite">` + s.HTML + "</blockquote><br></div>"
	}
}

func freemail(sent, date, from, to, subject string) func(string, Sent) (string, string) {
	return func(text string, s Sent) (string, string) {
		field := func(name, value string) string { return "<b>" + name + "</b>&nbsp;" + esc(value) }
		head := strings.Join([]string{field(sent, date), field(from, `"`+s.Name+`" <`+s.Addr+">"), field(to, s.ToAddr), field(subject, s.Subject)}, "<br/>\n")
		return "", `<html><head></head><body><div style="font-family: Verdana;font-size: 12.0px;">` + tagLines(text, "<div>", "&nbsp;", "</div>\n") + `<div>&nbsp;<div name="quote" style="margin:10px 5px 5px 10px; padding: 10px 0 10px 10px; border-left:2px solid #C3D9E5; word-wrap: break-word;"><div style="margin:0 0 10px 0;">` + head + `</div><div name="quoted-content">` + s.HTML + "</div></div></div></div></body></html>"
	}
}
