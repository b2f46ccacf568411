// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"
	"testing"
)

// banners are warnings that mail servers put above a mail from outside, as organisations word them.
var banners = map[string]string{
	"English":                 "CAUTION: This email originated from outside of the organization. Do not click links or open attachments unless you recognize the sender and know the content is safe.",
	"wrapped":                 "CAUTION: This email originated from outside of the organization. Do not\nclick links or open attachments unless you recognize the sender and know\nthe content is safe.",
	"British":                 "This email was sent to you by someone outside the University.\nYou should only click on links or attachments if you are certain that the email is genuine and the content is safe.",
	"short":                   "External email: please use caution when opening links and attachments.",
	"a label":                 "[EXTERNAL EMAIL]",
	"a shorter one":           "[EXT]",
	"a label between stars":   "*** External sender ***",
	"two paragraphs":          "⚠ EXTERNAL SENDER ⚠\n\nDo not click on links unless you trust the sender.",
	"with a rule below":       "This message came from outside the City of Springfield. Please be careful with attachments.\n________________________________",
	"Microsoft's tip":         "You don't often get email from mara@patron.test. Learn why this is important<https://aka.ms/LearnAboutSenderIdentification>",
	"Microsoft's tip, French": "Vous n’obtenez pas souvent d’e-mail à partir de mara@patron.test. Découvrez pourquoi cela est important <https://aka.ms/LearnAboutSenderIdentification>",
	"Proofpoint":              "ZjQcmQRYFpfptBannerStart\nThis Message Is From an External Sender\nThis message came from outside your organization.\n\nReport Suspicious <https://us-phishalarm-ewt.example/EWT/v1/x>\n\nZjQcmQRYFpfptBannerEnd",
	"INKY":                    "Caution: External (mara@patron.test)\nFirst-Time Sender\nReport This Email <https://protection.example/report?id=x>  FAQ <https://www.example/faq>  Protection by INKY <https://www.example/p>",
	"German":                  "ACHTUNG: Diese E-Mail kommt von außerhalb der Organisation. Klicken Sie nicht auf Links und öffnen Sie keine Anhänge, wenn Sie den Absender nicht kennen.",
	"German, short":           "Externe E-Mail",
	"German, without Achtung": "Diese Nachricht stammt von einem externen Absender. Bitte öffnen Sie Anhänge nur, wenn Sie dem Absender vertrauen.",
	"French":                  "ATTENTION : ce courriel provient de l'extérieur de l'organisation. Ne cliquez pas sur les liens et n'ouvrez pas les pièces jointes à moins de connaître l'expéditeur.",
	"French, short":           "Courriel externe",
	"Spanish":                 "PRECAUCIÓN: Este correo electrónico se ha enviado desde fuera de la organización. No haga clic en enlaces ni abra archivos adjuntos si no conoce al remitente.",
	"Italian":                 "ATTENZIONE: questa e-mail proviene dall'esterno dell'organizzazione. Non cliccare su link e non aprire allegati se non si conosce il mittente.",
	"Portuguese":              "ATENÇÃO: Este e-mail foi enviado por um remetente externo. Não clique em links nem abra anexos se não conhecer o remetente.",
	"Dutch":                   "LET OP: Deze e-mail is afkomstig van buiten de organisatie. Klik niet op links en open geen bijlagen, tenzij u de afzender kent.",
	"Swedish":                 "VARNING: Detta e-postmeddelande kommer från en extern avsändare. Klicka inte på länkar och öppna inte bilagor om du inte känner avsändaren.",
	"Danish":                  "ADVARSEL: Denne e-mail kommer fra en ekstern afsender. Klik ikke på links, og åbn ikke vedhæftede filer, medmindre du kender afsenderen.",
	"Norwegian":               "OBS: Denne e-posten kommer fra en ekstern avsender. Ikke klikk på lenker eller åpne vedlegg hvis du ikke kjenner avsenderen.",
	"Finnish":                 "HUOMIO: Tämä viesti on lähetetty organisaation ulkopuolelta. Älä avaa linkkejä tai liitteitä, ellet tunne lähettäjää.",
	"Polish":                  "UWAGA: Ta wiadomość pochodzi spoza organizacji. Nie klikaj łączy i nie otwieraj załączników, jeśli nie znasz nadawcy.",
	"Czech":                   "UPOZORNĚNÍ: Tato zpráva přišla mimo organizaci, od externího odesílatele. Neotvírejte přílohy, pokud odesílatele neznáte.",
	"Hungarian":               "FIGYELEM: Ez az e-mail külső feladótól érkezett. Ne kattintson a hivatkozásokra, és ne nyissa meg a mellékleteket.",
	"Romanian":                "ATENȚIE: Acest e-mail provine din afara organizației. Nu deschideți atașamente dacă nu cunoașteți expeditorul.",
	"Russian":                 "ВНИМАНИЕ: Это письмо пришло от внешнего отправителя. Не переходите по ссылкам и не открывайте вложения, если не знаете отправителя.",
	"Ukrainian":               "УВАГА: Цей лист надійшов від зовнішнього відправника. Не відкривайте вкладення.",
	"Turkish":                 "DİKKAT: Bu e-posta kuruluş dışından gönderilmiştir. Göndereni tanımıyorsanız bağlantılara tıklamayın.",
	"Greek":                   "ΠΡΟΣΟΧΗ: Αυτό το μήνυμα προέρχεται από εξωτερικό αποστολέα. Μην ανοίγετε συνημμένα.",
	"Japanese":                "【注意】このメールは組織外部から送信されています。リンクや添付ファイルを開く際はご注意ください。",
	"Chinese":                 "警告：此邮件来自组织外部。请勿点击链接或打开附件。",
	"Korean":                  "주의: 이 메일은 외부에서 발송되었습니다. 링크나 첨부 파일을 열 때 주의하십시오.",
	"Arabic":                  "تنبيه: هذه الرسالة واردة من خارج المؤسسة. لا تفتح المرفقات.",
	"Hebrew":                  "זהירות: הודעה זו נשלחה מחוץ לארגון. אין לפתוח קישורים.",
}

func TestBannersAreTrimmed(t *testing.T) {
	const text = "May I renew a book from abroad?\n\nIt is “The Sea”.\n\nMara"
	for name, banner := range banners {
		t.Run(name, func(t *testing.T) {
			m := &Message{Text: banner + "\n\n" + text + "\n"}
			if got := strings.TrimSpace(m.Body()); got != text {
				t.Errorf("of a first mail it shows\n%s", got)
			}
			if got := m.Reply(TrimOptions{}).Text; got != text {
				t.Errorf("of an answer it shows\n%s", got)
			}

			m.Text += "\nOn Tue, 3 Feb 2026 at 14:05, Main Library <help@library.example> wrote:\n> Yes.\n"
			if got := m.Reply(TrimOptions{}).Text; got != text {
				t.Errorf("above a quote it shows\n%s", got)
			}

			cell := strings.ReplaceAll(strings.ReplaceAll(banner, "<", "&lt;"), "\n", "<br>")
			m = &Message{HTMLWhole: true, HTML: `<table><tr><td style="background:#ffeb9c">` + cell + `</td></tr></table><div>May I renew a book?</div><div class="gmail_quote"><div class="gmail_attr">x</div><blockquote class="gmail_quote">Yes.</blockquote></div>`}
			if got := m.Reply(TrimOptions{}).Text; got != "May I renew a book?" {
				t.Errorf("of HTML it shows\n%s", got)
			}
		})
	}
}

func TestPatronTextIsNotABanner(t *testing.T) {
	for _, text := range []string{
		"I am an external student. May I borrow books?",
		"People from outside the university can't open the links in your e-mail.\n\nPlease look at them.",
		"The e-mail address for people outside the university has a broken link.\n\nMara",
		"External members pay 20 euros a year, says your page.\n\nIs that right?",
		"Warning: your catalogue is down.\n\nMara",
		"Attention: the external hard disk in room 2 is broken.\n\nMara",
		"This e-mail is about the book that I left outside your door.\n\nMara",
		"Did you send this e-mail from outside? It says: do not click links.\n\nMara",
		"Please be careful with the attachment, it is large.\n\nMara",
		"Ich bin externer Leser. Darf ich Links zu Ihrer E-Mail-Liste haben?\n\nMara",
		"[EXTERNAL EMAIL]",
		"CAUTION: This email originated from outside of the organization.",
	} {
		if got := (&Message{Text: text}).Body(); got != text {
			t.Errorf("%q became %q", text, got)
		}
	}
}
