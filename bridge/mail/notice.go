// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
)

// Patterns for footers added by organisations, virus scanners and mailing lists. Legal disclaimers
// share the same topics in every language: the intended recipient, confidentiality, receipt in
// error, and what to do about it.
var (
	disclaimerTopics = []func(string) bool{
		anyOf("intended recipient", "intended solely", "intended only", "solely for", "addressee", "whom it is addressed", "whom they are addressed", "adressat", "empfänger", "destinat", "geadresseerde", "bestemd voor", "mottagare", "modtager", "mottaker",
			"vastaanottaj", "adresat", "odbiorc", "příjemc", "adresát", "príjemc", "címzett", "получател", "адресат", "одержувач", "alıcı", "παραλήπτ", "受信者", "名宛人", "收件人", "수신인", "수신자", "المستلم", "المرسل إليه", "נמען"),
		anyOf("confidential", "privileged", "vertraulich", "confidentiel", "confidencia", "riservat", "confidenzial", "vertrouwelijk", "konfidenti", "fortrolig", "konfidensiel", "luottamuksel", "poufn", "důvěrn", "dôvern", "bizalmas", "confidențial", "confidenţial",
			"конфиденциальн", "конфіденційн", "gizli", "εμπιστευτικ", "機密", "保密", "机密", "기밀", "سري", "סודי", "חסוי"),
		anyOf("in error", "by mistake", "not the intended", "irrtümlich", "versehentlich", "nicht der richtige", "nicht der beabsichtigte", "nicht der vorgesehene", "par erreur", "por error", "per errore", "por engano", "por erro", "abusievelijk", "ten onrechte", "per ongeluk", "niet de bedoelde",
			"av misstag", "ved en fejl", "ved en feil", "vahingossa", "erehdyksessä", "omyłk", "pomyłk", "błęd", "omylem", "tévedés", "din greșeală", "din eroare", "по ошибке", "ошибочно", "помилков", "yanlışlıkla", "εκ παραδρομής", "κατά λάθος", "誤って", "误收", "錯誤", "잘못", "بالخطأ", "בטעות"),
		anyOf("delete", "destroy", "disclos", "disseminat", "copying", "unauthori", "notify", "löschen", "vernichten", "unbefugt", "supprimer", "détruire", "divulg", "elimin", "borrar", "borre", "cancell", "distrugg", "apag", "verwijder", "vernietig", "radera", "förstör", "slet", "poista", "hävit", "usun", "smaž", "smaz",
			"vymaž", "töröl", "șterg", "şterg", "удал", "видал", "silin", "διαγράψ", "削除", "删除", "刪除", "삭제", "حذف", "למחוק", "מחק"),
	}
	aboutMail = anyOf("mail", "message", "nachricht", "courriel", "mensaje", "correo", "messaggio", "mensagem", "bericht", "e-post", "epost", "mejl", "meddel", "melding", "viesti", "sähköposti", "wiadomoś", "zpráv", "správ", "üzenet", "levél", "mesaj", "письм", "сообщен", "лист", "повідомл", "posta",
		"ileti", "μήνυμα", "neges", "e-bost", "メール", "邮件", "郵件", "메일", "رسالة", "البريد", "הודעה", "מייל")
	// Keyword prefilters for the slow patterns below.
	aboutScans = anyOf("vir", "vír", "wirus", "вирус", "вірус", "ιού", "scan", "threat", "malware", "clean", "detection engine", "eset", "database")
	aboutPrint = anyOf("environment", "umwelt", "environnement", "planète", "ambiente", "milieu", "milj", "ympäristö", "środowisk", "prostředí", "környezet", "registered", "because you are subscribed", "unsubscribe", "view this discussion")

	scanned = lazyregexp.New(`(?i)virus[- ]?free|virenfrei|frei von viren|sans virus|absence de virus|libre de virus|senza virus|priv[oa] di virus|virusvrij|livre de vírus|virusfri|fri från virus|voln?\p{L}* od wirusów|bez virů|bez vírusov|vírusmentes|fără viruși|без вирусов|не содержит вирусов|virüs bulunm|` +
		`believed to be clean|detection engine|(virus|signature) database|(scanned|checked|geprüft|überprüft|gescannt|vérifié\p{L}*|analysé\p{L}*|analizado|escaneado|controllat[oa]|analizzat[oa]|scansionat[oa]|verificado|gecontroleerd|gescand|kontrollera\p{L}*|kontrolleret|kontrollert|scannet|skannet|tarkist\p{L}*|sprawdzon\p{L}*|przeskanowan\p{L}*|zkontrolov\p{L}*|skontrolov\p{L}*|ellenőriz\p{L}*|verificat|scanat|проверен\p{L}*|перевірен\p{L}*|taran\p{L}*|ελέγχ\p{L}*)[^?]{0,80}` +
		`(vir(us|en)\p{L}{0,3}|vírus|wirus\p{L}*|вирус\p{L}*|вірус\p{L}*|ιούς|threats|malware|content by|antivir\p{L}*|mailscanner|security)|(vir(us|en)|vírus|wirus|вирус|вірус)\p{L}*[^?]{0,80}(scanned|checked|geprüft|überprüft|vérifié\p{L}*|kontrolliert|controllat[oa]|gecontroleerd|sprawdzon\p{L}*|zkontrolov\p{L}*|проверен\p{L}*|ellenőriz\p{L}*)`)
	scanner = lazyregexp.New(`(?i)\b(avast|avg|norton|kaspersky|eset|nod32|mailscanner|mimecast|messagelabs|symantec|sophos|mcafee|barracuda|bitdefender|f-secure|clamav|forcepoint|websense|proofpoint|trend micro|dr\.?web|avira|mailcleaner|hornetsecurity|spamtitan|g data)\b`)
	// Requests to save paper, company registration details, and unsubscribe instructions.
	smallPrint = lazyregexp.New(`(?i)(environment|umwelt|environnement|planète|medio ambiente|ambiente|meio ambiente|milieu|miljö\p{L}*|miljøet|ympäristö\p{L}*|środowisk\p{L}*|prostředí|környezet\p{L}*)[^?]{0,40}(before|bevor|avant|antes|prima|voor|innan|før|ennen|zanim|než|mielőtt)[^?]{0,40}(print|druck|imprim|stamp|afdruk|skriv|tulost|druk|tisk|nyomtat)` +
		`|(before|bevor|avant|antes|prima|voor\p{L}*|innan|før|ennen|zanim|než|mielőtt)[^?]{0,40}(print|druck|imprim|stamp|afdruk|skriv|tulost|druk|tisk|nyomtat)[^?]{0,60}(environment|umwelt|environnement|planète|ambiente|milieu|miljö|miljø|ympäristö|środowisk|prostředí|környezet)` +
		`|charitable body, registered|registered (charity|in (england|scotland|wales|ireland))|registered office|you received this message because you are subscribed|to unsubscribe from this (group|list)|view this discussion (on the web )?(visit|at)`)
	noticeTitle = lazyregexp.New(`(?i)^[\s*_=-]*(legal )?(disclaimer|notice|confidentiality( notice)?|confidentiality and disclaimer|important( notice)?|haftungsausschluss|rechtlicher hinweis|hinweis|vertraulichkeitshinweis|avis( de confidentialité| important)?|aviso( legal| de confidencialidad\p{L}*)?|avviso( di riservatezza)?|vertrouwelijkheid|klauzula poufności)[\s*_:=.-]*$`)
)

// anyOf returns a function that reports whether lower-case text contains any of the substrings.
func anyOf(words ...string) func(string) bool {
	return func(s string) bool { return containsAny(s, words) }
}

// Maximum lengths in bytes of legal disclaimers and of other footers.
const (
	maxDisclaimerBytes = 8000
	maxFooterBytes     = 1000
)

// isNotice reports whether a paragraph is a boilerplate footer. Questions and first-person text
// never are.
func isNotice(s string) bool {
	if len(s) > maxDisclaimerBytes || hasQuestion(s) {
		return false
	}

	lower := strings.ToLower(s)
	short := len(s) <= maxFooterBytes
	boilerplate := isDisclaimer(lower) || (short && isScanNotice(lower)) || (short && aboutPrint(lower) && smallPrint().MatchString(lower))
	return boilerplate && !firstPerson().MatchString(s)
}

func isScanNotice(lower string) bool {
	return aboutScans(lower) && (aboutMail(lower) || scanner().MatchString(lower)) && scanned().MatchString(lower)
}

func isDisclaimer(lower string) bool {
	if !aboutMail(lower) {
		return false
	}

	n := 0
	for _, subject := range disclaimerTopics {
		if subject(lower) {
			n++
		}
	}
	return n >= 2
}

// noticeStart returns the index at which a boilerplate footer starts within the last paragraph of
// lines[from:to]. Without a footer it returns to.
func noticeStart(lines []line, from, to int) int {
	start := to
	for start > from && start > to-40 && lines[start-1].depth == 0 && strings.TrimSpace(lines[start-1].plain) != "" {
		start--
	}

	for tries := 0; start < to && tries < 8; tries++ {
		if isNotice(unwrap(lines[start:to])) {
			return includeTitle(lines, from, start)
		}

		// The footer may start at a later line of the paragraph.
		start++
		for start < to && !isHardBreak(lines[start-1].plain) {
			start++
		}
	}
	return to
}

// includeTitle moves start up to include a heading such as "Disclaimer".
func includeTitle(lines []line, from, start int) int {
	for i := start - 1; i >= from; i-- {
		if noticeTitle().MatchString(lines[i].plain) {
			return i
		}
		if strings.TrimSpace(lines[i].plain) != "" {
			break
		}
	}
	return start
}

// isHardBreak reports whether a line ends a sentence or is too short to have been wrapped.
func isHardBreak(s string) bool {
	s = strings.TrimSpace(s)
	last, _ := utf8.DecodeLastRuneInString(s)
	return utf8.RuneCountInString(s) < 50 || strings.ContainsRune(".!?。", last)
}

// unwrap joins lines with spaces.
func unwrap(lines []line) string {
	var b strings.Builder
	for _, l := range lines {
		b.WriteString(strings.TrimSpace(l.plain))
		b.WriteByte(' ')
	}
	return strings.TrimSpace(b.String())
}
