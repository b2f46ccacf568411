// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
)

// Patterns for external-sender banners, such as "CAUTION: This email originated from outside of the
// organization." The wording varies, so banners are recognised by two themes: the message or sender
// is external, and the reader should be careful.
var (
	// Language-independent markers of specific products.
	bannerMark = lazyregexp.New(`(?i)aka\.ms/learnaboutsenderidentification|pfptbanner(start|end)|protection by inky`)
	// "External email", "[EXT]": a label without a sentence.
	bannerLabel = lazyregexp.New(`(?i)^[\s*_#!|⚠️-]*([\[({<]\s*(ext|extern\p{L}*|ekstern\p{L}*|esterno|outside|zewnętrzn\p{L}*|внешн\p{L}*|harici|ulkoinen|外部|외부)\b?[^\])}>]{0,30}[\])}>]|` +
		`(external|outside) (e-?mail|mail|sender|message)( (warning|alert|notice))?|externe (e-?mail|mail|nachricht)|externer absender|(e-?mail|courriel|expéditeur|message) externe|correo( electrónico)? externo|remitente externo|` +
		`(e-?mail|mittente|messaggio) estern[oa]|(e-?mail|remetente) externo|externe afzender|extern(t)? (e-?post|avsändare|mejl)|ekstern (e-?mail|e-?post|afsender|avsender))[\s*_!:.|⚠️-]*$`)
	mailWords = `(e-?mails?|mail|message|sender|nachricht|absender|courriel|expéditeur|correo|mensaje|remitente|messaggio|mittente|mensagem|remetente|bericht|afzender|e-?post\p{L}*|mejl|meddelande|avsändare|meddelelse|afsender|melding|avsender|` +
		`viesti|sähköposti|lähettäjä|wiadomość|nadawc\p{L}|zpráva|odesílatel\p{L}?|správa|odosielateľ\p{L}?|üzenet|levél|feladó\p{L}*|mesaj\p{L}*|expeditor|письмо|сообщение|отправител\p{L}|лист|повідомлення|ileti|μήνυμα|αποστολέα\p{L}?|neges|e-?bost|` +
		`メール|送信者|邮件|郵件|发件人|寄件者|메일|발신자|رسالة|البريد|المرسل|הודעה|מייל|השולח)`
	outsideWords = `(external|outside|extern\p{L}{0,3}|außerhalb|ausserhalb|(l')?extérieure?|fuera de|dall['’ ]?estern[oa]|estern[oa]|fora d\p{L}|buiten|utanför|ekstern\p{L}*|uden ?for|utenfor|ulkopuol\p{L}*|ulkoi\p{L}*|spoza|zewnętrzn\p{L}*|mimo|` +
		`külső|kívül\p{L}*|în afara|din afara|внешн\p{L}*|извне|за пределами|из-за пределов|зовнішн\p{L}*|поза межами|ззовні|harici|dışından|dış|εξωτερικ\p{L}*|εκτός|allanol|(tu )?allan|外部|组织外|組織外|社外|학외|외부|خارج\p{L}*|חיצונ\p{L}*|מחוץ)`
	// "email from outside" or "external email".
	fromOutside = lazyregexp.New(`(?i)` + mailWords + `[^.!?。]{0,80}?(^|[^\p{L}])` + outsideWords + `|` + outsideWords + `( of)?[ -]{0,3}` + mailWords)
	// The same at the start of the text, as in "This message came from outside your organization."
	thisIsOutside = lazyregexp.New(`(?i)^([\s*_|>]*\p{L}{2,20}\s?[:：!]|【[^】]{1,10}】)?[\s*_|>]*(this|the following|diese|dieser|cet|cette|ce|este|esta|questa?o?|deze|dit|detta|det här|denne|dette|tämä|ta|tato|táto|ez az?|acest|это|этот|цей|це|bu|αυτό|αυτός|この|此|本|이|هذه|הודעה)\s{0,2}[^.!?。]{0,12}?` + mailWords + `[^.!?。]{0,80}` + outsideWords)
	alertStart    = lazyregexp.New(`(?i)^[\s*_#!|>\[(⚠️-]*(caution|warning|alert|attention|important|notice|be careful|achtung|vorsicht|warnung|hinweis|prudence|avertissement|atención|precaución|advertencia|aviso|cuidado|attenzione|cautela|avviso|atenção|let op|opgelet|waarschuwing|` +
		`varning|obs|advarsel|pas på|bemærk|varoitus|huomio|huom|uwaga|ostrzeżenie|pozor|upozornění|varování|upozornenie|figyelem|figyelmeztetés|atenție|avertisment|внимание|осторожно|предупреждение|увага|обережно|dikkat|uyarı|προσοχή|προειδοποίηση|atenció|precaució|rhybudd|` +
		`注意|警告|ご注意|【|주의|경고|تحذير|تنبيه|זהירות|אזהרה)`)
	// A keyword prefilter for the slow patterns.
	aboutOutside = anyOf("extern", "outside", "ekstern", "estern", "extérieur", "außerhalb", "ausserhalb", "fuera", "fora ", "buiten", "utanför", "uden for", "udenfor", "utenfor", "ulko", "spoza", "zewnętrzn", "mimo", "külső", "kívül", "afara", "внешн", "извне", "предел",
		"зовнішн", "поза", "ззовні", "harici", "dış", "εξωτερικ", "εκτός", "allan", "外部", "组织外", "組織外", "社外", "학외", "외부", "خارج", "חיצונ", "מחוץ")
	// Advice about links, attachments and senders.
	beCareful = lazyregexp.New(`(?i)(click|open|klick\p{L}*|öffnen|clique[rz]|cliquez|ouvr\p{L}+|haga clic|abra|abrir|clicc\p{L}+|apri\p{L}*|clique|klik\p{L}*|open\p{L}*|öppna|åbn\p{L}*|åpn\p{L}*|avaa|otwier\p{L}*|otevír\p{L}*|neotvír\p{L}*|kattint\p{L}*|nyiss\p{L}*|deschide\p{L}*|переход\p{L}*|откры\p{L}*|відкри\p{L}*|tıkla\p{L}*|açma\p{L}*)[^.!?]{0,60}` +
		`(links?|attachments?|anhäng\p{L}*|anlagen|liens?|pièces? jointes?|enlaces?|adjuntos?|allegat\p{L}|anexos?|bijlage\p{L}*|länk\p{L}*|bilag\p{L}*|vedlegg|vedhæft\p{L}*|liittei\p{L}*|załącznik\p{L}*|příloh\p{L}*|príloh\p{L}*|melléklet\p{L}*|csatolmány\p{L}*|ata[sșş]ament\p{L}*|вложени\p{L}*|ссылк\p{L}*|вкладен\p{L}*|ekleri|bağlantı\p{L}*)` +
		`|(recogni[sz]e|know|trust|verify|kennen|vertrauen|connaissez|conoc\p{L}+|conhe\p{L}+|kent|känner|kender|kjenner|tunnet|znasz|znáte|ismeri|cunoașteți|знаете|tanıd\p{L}*) [^.!?]{0,30}` + mailWords + `|content is safe|use caution|exercise caution|be (careful|cautious|vigilant|wary)|report (this|suspicious)|learn why this is important|phishing|添付|リンク|附件|链接|連結|첨부|링크`)
	// First-person words, which boilerplate does not use.
	firstPerson = lazyregexp.New(`(^|[^\p{L}'’])(I|(?i:i['’](m|ve|d|ll)|my|ich|meine?[rmns]?|j['’]ai|je (suis|voudrais|ne|vous|n['’])|mon|he recibido|soy|quiero|quisiera|necesito|ho ricevuto|vorrei|eu (recebi|sou|gostaria|não|tenho)|meu|minha|ik|mijn|jag|mitt|jeg|minun|minä|mój|moja|moje|я|мне|мой|моя))([^\p{L}]|$)`)
)

// maxBannerLines limits how far a banner is searched for.
const maxBannerLines = 20

// skipBanner returns the index of the first line after an external-sender banner, or 0 if there is
// none.
func skipBanner(lines []line) int {
	end := 0
	for at := 0; at < len(lines) && at < maxBannerLines; {
		if t := strings.TrimSpace(lines[at].plain); t == "" || (end > 0 && onlyPunctuation().MatchString(t) && !meaningfulPunctuation(t)) {
			at++
			continue
		}

		next := bannerEnd(lines, at, end > 0)
		if next == at {
			break
		}
		at, end = next, next
	}

	for ; end > 0 && end < len(lines); end++ { // skip a horizontal rule below the banner
		if t := strings.TrimSpace(lines[end].plain); t != "" && (!onlyPunctuation().MatchString(t) || meaningfulPunctuation(t)) {
			return end
		}
	}
	return 0 // no banner, or nothing but a banner
}

// bannerEnd returns the end of the banner text that starts at lines[at], or at if there is none. If
// inBanner is set, advice about links and attachments counts too.
func bannerEnd(lines []line, at int, inBanner bool) int {
	sentence := ""
	for i := at; i < len(lines) && i < at+4; i++ {
		t := strings.TrimSpace(lines[i].plain)
		if t == "" || lines[i].depth > 0 || len(sentence)+len(t) > 2000 {
			break
		}

		sentence = strings.TrimSpace(sentence + " " + t)
		if hasQuestion(sentence) {
			break
		}
		if bannerMark().MatchString(sentence) || (len(sentence) < 100 && bannerLabel().MatchString(sentence)) {
			return i + 1
		}
		if (isExternalWarning(sentence) || (inBanner && beCareful().MatchString(sentence))) && !firstPerson().MatchString(sentence) {
			return sentenceEnd(lines, i)
		}
	}

	return at
}

// hasQuestion reports whether s contains a question mark outside of URLs.
func hasQuestion(s string) bool { return strings.ContainsAny(link().ReplaceAllString(s, ""), "?？؟") }

// isExternalWarning reports whether s warns about an external sender.
func isExternalWarning(s string) bool {
	if !aboutOutside(strings.ToLower(s)) {
		return false
	}
	if thisIsOutside().MatchString(s) {
		return true
	}
	return fromOutside().MatchString(s) && (alertStart().MatchString(s) || beCareful().MatchString(s))
}

// sentenceEnd returns the index after the last line of a wrapped sentence.
func sentenceEnd(lines []line, at int) int {
	for ; at+1 < len(lines); at++ {
		t := strings.TrimRight(strings.TrimSpace(lines[at].plain), "*_|")
		last, _ := utf8.DecodeLastRuneInString(t)
		complete := strings.ContainsRune(`.!。>)]"”`, last) || utf8.RuneCountInString(t) < 50
		if complete || strings.TrimSpace(lines[at+1].plain) == "" {
			break
		}
	}
	return at + 1
}
