// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"fmt"
	"strings"
)

// RareClients returns uncommon and obsolete email clients.
func RareClients() []Client {
	var all clients
	page := func(line, open, end string) func(string, Sent) (string, string) {
		return func(text string, s Sent) (string, string) {
			return "", "<html><body>" + tagLines(text, line, "<br>", "</div>") + s.replacer(esc).Replace(open) + s.HTML + end + "</body></html>"
		}
	}

	all.add("T-Online", plain("-----Original-Nachricht-----\nBetreff: SUBJECT\nDatum: 2026-12-18T09:14:00+0100\nVon: \"NAME\" <ADDR>\nAn: \"PATRON\" <SELF>\n\n", same))
	all.add("AOL", plain("-----Original Message-----\nFrom: NAME <ADDR>\nTo: SELF\nSent: Fri, Dec 18, 2026 9:14 am\nSubject: SUBJECT\n\n", unquoteLines))
	all.add("Huawei", plain("-------- Original Message --------\nSubject: SUBJECT\nFrom: NAME \nTo: SELF\nCC: \n\n\n", unquoteLines))
	all.add("163.com", plain("在 2026-12-18 09:14:00，\"NAME\" <ADDR> 写道：\n", quoteLines))
	all.add("QQ", plain("------------------ 原始邮件 ------------------\n发件人: \"NAME\" <ADDR>;\n发送时间: 2026年12月18日(星期五) 下午5:14\n收件人: \"PATRON\"<SELF>;\n主题: SUBJECT\n\n", unquoteLines))
	all.add("Outlook, Japanese", plain("________________________________\n差出人: NAME <ADDR>\n送信日時: 2026年12月18日 18:14\n宛先: PATRON <SELF>\n件名: SUBJECT\n\n", unquoteLines))
	all.add("Outlook, Danish", plain("Fra: NAME <ADDR>\nSendt: 18. december 2026 09:14\nTil: PATRON <SELF>\nEmne: SUBJECT\n\n", unquoteLines))
	all.add("Outlook, Czech", plain("Od: NAME <ADDR>\nOdesláno: pátek 18. prosince 2026 9:14\nKomu: PATRON <SELF>\nPředmět: SUBJECT\n\n", unquoteLines))
	all.add("Outlook, Hungarian", plain("Feladó: NAME <ADDR>\nElküldve: 2026. december 18., péntek 9:14\nCímzett: PATRON <SELF>\nTárgy: SUBJECT\n\n", unquoteLines))
	all.add("Outlook, Turkish", plain("Kimden: NAME <ADDR>\nGönderildi: 18 Aralık 2026 Cuma 09:14\nKime: PATRON <SELF>\nKonu: SUBJECT\n\n", unquoteLines))
	all.add("Outlook, Arabic", plain("من: NAME <ADDR>\nتم الإرسال: الجمعة، 18 ديسمبر 2026 09:14\nإلى: PATRON <SELF>\nالموضوع: SUBJECT\n\n", unquoteLines))
	all.add("Posteo", plain("Am 18.12.2026 09:14 schrieb NAME:\n", quoteLines))
	all.add("SFR", plain("> De : NAME <ADDR>\n> Envoyé : ven. 18 déc. 2026 à 09:14\n> A : SELF\n> Objet : SUBJECT\n> \n", quoteLines))
	all.add("SquirrelMail", plain("On Fri, December 18, 2026 9:14 am, NAME wrote:\n", quoteLines))
	all.add("Pine", plain("On Fri, 18 Dec 2026, NAME wrote:\n\n", quoteLines))
	all.add("Emacs", plain("NAME <ADDR> writes:\n\n", quoteLines))
	all.add("Gmail, plain text", plain("On Fri, Dec 18, 2026, 9:14 AM NAME <ADDR> wrote:\n\n", func(s string) string { return quoteLines(wrapped(s, 70)) }))
	all.add("mailbox.org, German", page("<div>", `<blockquote type="cite"><div>NAME &lt;<a href="mailto:ADDR">ADDR</a>&gt; hat am 18.12.2026 09:14 CET geschrieben:</div><div><br></div><div><br></div>`, "</blockquote>"))
	all.add("Comcast", page("<div>", `<blockquote type="cite"><div>On 12/18/2026 9:14 AM EST NAME &lt;ADDR&gt; wrote:</div><div>&nbsp;</div>`, "</blockquote>"))
	all.add("Mail for Windows", page(`<div class="MsoNormal">`, `<p class="MsoNormal">Sent from <a href="https://go.microsoft.com/fwlink/?LinkId=550986">Mail</a> for Windows</p><p class="MsoNormal"><o:p>&nbsp;</o:p></p><div style="mso-element:para-border-div;border:none;border-top:solid #E1E1E1 1.0pt;padding:3.0pt 0cm 0cm 0cm"><p class="MsoNormal" style="border:none;padding:0cm"><b>From: </b><a href="mailto:ADDR">NAME</a><br><b>Sent: </b>18 December 2026 09:14<br><b>To: </b><a href="mailto:SELF">PATRON</a><br><b>Subject: </b>SUBJECT</p></div>`, ""))
	all.add("Hotmail of old", page("<div>", `<div><br></div><div><hr id="stopSpelling">Date: Fri, 18 Dec 2026 09:14:00 +0000<br>Subject: SUBJECT<br>From: ADDR<br>To: SELF<br><br>`, "</div>"))
	all.add("BlueMail", page(`<div dir="auto">`, `<div dir="auto">Get <a href="http://www.bluemail.me/r?b=1">BlueMail for Android</a></div><div class="gmail_quote">On 18 Dec 2026, at 09:14, NAME &lt;<a href="mailto:ADDR">ADDR</a>&gt; wrote:<blockquote class="gmail_quote" style="margin: 0pt;">`, "</blockquote></div>"))
	all.add("Aqua Mail", page("<div>", `<div id="aqm-original" style="color: black;"><div dir="auto">On 18 December 2026 09:14:00 NAME &lt;ADDR&gt; wrote:</div><div><br></div><blockquote type="cite" class="gmail_quote" style="margin: 0 0 0 0.75ex;">`, "</blockquote></div>"))
	all.add("Infomaniak, French", page("<div>", `<div><br></div><div class="ik_mail_quote"><div>Le vendredi 18 décembre 2026 à 09:14, NAME &lt;ADDR&gt; a écrit :</div><blockquote class="ws-ng-quote">`, "</blockquote></div>"))
	all.add("Outlook on the web, quoted by an app", page(`<div dir="ltr">`, `<div id="x_appendonsend"></div><hr tabindex="-1" style="display:inline-block; width:98%"><div id="x_divRplyFwdMsg" dir="ltr"><font><b>Fra:</b> NAME &lt;ADDR&gt;<br><b>Sendt:</b> 18. desember 2026<br><b>Til:</b> PATRON<br><b>Emne:</b> SUBJECT</font></div>`, ""))
	all.add("Gmail with a signature", page("<div>", `<div><br clear="all"></div><br><span class="gmail_signature_prefix">-- </span><br><div dir="ltr" class="gmail_signature">Mara Test<br>+44 20 7946 0000</div><br><div class="gmail_quote"><div dir="ltr" class="gmail_attr">On Fri, 18 Dec 2026 at 09:14, NAME &lt;<a href="mailto:ADDR">ADDR</a>&gt; wrote:<br></div><blockquote class="gmail_quote">`, "</blockquote></div>"))
	all.add("Thunderbird, below the quote", func(text string, s Sent) (string, string) {
		intro := fmt.Sprintf("On 18/12/2026 09:14, %s wrote:", s.Name)
		return intro + "\n" + quoteLines(s.Text) + "\n\n" + text + "\n", `<div class="moz-cite-prefix">` + esc(intro) + `<br></div><blockquote type="cite">` + s.HTML + "</blockquote><p>" + strings.ReplaceAll(br(text), "<br><br>", "</p>\n<p>") + "</p>"
	})

	all.add("Telekom app", page("<div>", `<div>Gesendet mit der <a href="https://www.t-online.de/email">Telekom Mail App</a></div><div><br></div><div>--- Original-Nachricht ---</div><div><b>Von: </b>NAME</div><div><b>Betreff: </b>SUBJECT</div><div><b>Datum: </b>18.12.2026, 09:14 Uhr</div><div><b>An: </b>PATRON</div><br><br><blockquote style="padding:0;border:none">`, "</blockquote>"))
	return all
}
