// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"

	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// mtaWords are phrases specific to particular MTAs. With a null envelope sender, they identify a
// bounce regardless of From.
var mtaWords = []string{
	"this is the qmail-send program", "this is the mail system at host", "this is the postfix program at host", "this is the dragonfly mail agent", "hi! this is the mailer-daemon",
	"this message was created automatically by mail delivery software", "this is a permanent error; i've given up", "i wasn't able to deliver your message", "was not able to deliver your message to the following",
	"----- transcript of session follows", "had permanent fatal errors", "had transient non-fatal errors", "----- unsent message follows", "diagnostic information for administrators",
	"delivery to the following recipient failed permanently", "delivery has failed to these recipients", "delivery to the following recipients failed", "did not reach the following recipient",
	"did not reach some or all of the intended recipients", "technical details of permanent failure", "the following addresses had delivery", "an error occurred while trying to deliver the mail to the following recipients",
	"unable to deliver message to the following address", "the following message could not be delivered because", "body of message generated response", "returning message to sender", "each of the following recipients was rejected",
}

// failWords are generic delivery failure phrases. People use them too, so they need further
// evidence.
var failWords = []string{
	"could not be delivered", "couldn't be delivered", "cannot be delivered", "can't be delivered", "can not be delivered", "was not delivered", "wasn't delivered", "has not been delivered", "not been delivered", "undeliverable", "undelivered", "unable to deliver", "unable to be delivered", "delivery failed",
	"delivery has failed", "failed to deliver", "error delivering", "delivery failure", "message not delivered", "failure reasons", "non-deliverable", "could not deliver", "could not be sent", "message that you sent", "failed to send", "can't be reached", "could not be reached", "returned mail", "returned message",
	"delivery errors", "delivery problems", "failed permanently", "permanent error", "not able to deliver", "wasn't able to deliver", "recipient rejected", "rejected your message", "message was rejected by", "unknown user", "user unknown", "delivery status notification", "the following address", "no such user", "no such address", "invalid user address", "user doesn't exist", "user does not exist", "address not found", "mailbox not found", "account is disabled", "may not exist, or you may not have permission",
	"nicht zugestellt werden", "unzustellbar", "nicht zustellbar", "n'a pas pu être (remis", "n'a pas pu être remis", "n'a pas pu être délivré", "n'a pas pu être distribué", "n'a pas été remis", "échec de la remise", "no se pudo entregar", "no se ha podido entregar", "no pudo ser entregado", "no se puede entregar",
	"impossibile recapitare", "non è stato possibile consegnare", "non può essere consegnato", "mancato recapito", "não pôde ser entregue", "não foi possível entregar", "não pode ser entregue", "kon niet worden bezorgd", "kan niet worden bezorgd", "niet worden afgeleverd", "onbestelbaar", "kunde inte levereras", "gick inte att leverera",
	"kunne ikke leveres", "ikke leveret", "ei voitu toimittaa", "nie mogła zostać dostarczona", "nie można dostarczyć", "nie została dostarczona", "nepodařilo se doručit", "nelze doručit", "nebylo možné doručit", "nemohla byť doručená", "не может быть доставлено", "не удалось доставить", "не было доставлено", "не доставлено", "не вдалося доставити",
	"teslim edilemedi", "iletilemedi", "nem sikerült kézbesíteni", "kézbesíthetetlen", "nu a putut fi livrat", "δεν ήταν δυνατή η παράδοση", "nije bilo moguće isporučiti", "nepavyko pristatyti",
	"配信できませんでした", "配信できません", "配信に失敗", "送信できませんでした", "送信できません", "届けられませんでした", "届けできませんでした", "配送できません", "配達できません", "お届けできません", "宛先不明", "宛先に届", "无法投递", "无法送达", "未能送达", "投递失败", "退信", "無法傳送", "無法投遞", "无法将邮件", "전송하지 못했습니다", "배달되지 않았습니다", "배달하지 못했습니다", "반송", "לא ניתן היה למסור", "تعذر تسليم", "không thể gửi",
}

// delayWords indicate that delivery is still being retried.
var delayWords = []string{
	"has not yet been delivered", "still being retried", "delivery has been delayed", "delivery delayed", "mail delivery delayed", "no action is required on your part", "will continue to try", "will keep trying", "this is only a warning", "this is a warning message only",
	"you do not need to resend", "do not need to resend your message", "delivery attempts will continue", "temporarily delayed", "delayed mail", "delivery incomplete", "temporary problem delivering", "will retry for", "zustellung verzögert", "retardée", "message is delayed",
}

var (
	daemonLocal = lazyregexp.New(`(?i)^(mailer[-_.]?daemon|mail[-_.]?daemon|post[-_.]?master|mail[-_.]?delivery([-_.](system|subsystem))?|mdaemon|mail[-_.]?system|microsoftexchange[0-9a-f]+|bounces?|double-bounce|mmdf|mail-?admin|ndr)$`)
	replyCode   = lazyregexp.New(`(?m)(^|[\s:>(\[])[#]?(5\d\d[ -]#?5\.\d{1,3}\.\d{1,3}|55[0-9][ :-]|5\.\d{1,3}\.\d{1,3}[ :)])`)
	failSubject = lazyregexp.New(`(?i)(undeliver|failure notice|failed delivery|delivery (status|failure|failed|has failed|problem|error|report)|returned (mail|to sender)|returning (message|to sender)|mail (delivery|system) (failed|failure|error)|non[- ]?delivery|mail failed|could not be delivered|delivery notification|unzustellbar|non remis|no entregado|mancato recapito|não entregue|onbestelbaar|配信|配送|送信不可|退信|не доставлен)`)
)

// textBounce recognises bounces without a DSN part by their sender and text. Neither is enough
// alone: postmasters write real email, and people forward bounces.
func textBounce(m *Message, own OwnIdentity) (Verdict, bool) {
	text := desk.CutBytes(m.Text, 32<<10) // excludes an attached original
	v := Verdict{Kind: desk.MailBounce, Out: bouncedMailID(m, own), ReturnedID: returnedID(m)}
	if cloud, ok := parseSESReport(text); ok && !mayBeHuman(m) {
		return cloud, true
	}

	byDaemon := fromDaemon(m)
	null := nullSender(m)
	if !byDaemon && !null {
		return Verdict{}, false
	}

	// Out-of-office replies also go to the envelope sender (RFC 3834 §4), which may be a VERP address.
	lower := normalise(text)
	showsFailure := m.Returned != nil || quotesHeader(text) || containsAny(lower, failWords) || replyCode().MatchString(text)
	outOfOffice := !byDaemon && declaresAutoReply(m.Header) && !showsFailure

	switch {
	case v.Out != 0 && !outOfOffice, m.Header.Has("X-Failed-Recipients"), containsAny(lower, mtaWords):
	case byDaemon && (null || !fromRoleAddress(m)) && returnedNoticeID(m) != "":
	case byDaemon && containsAny(lower, failWords) &&
		(null || !fromRoleAddress(m) || failSubject().MatchString(m.Subject) || replyCode().MatchString(text) || quotesHeader(text)):
	case null && failSubject().MatchString(m.Subject) && containsAny(lower, failWords):
	case byDaemon && failSubject().MatchString(m.Subject) &&
		(replyCode().MatchString(text) || m.Returned != nil || quotesHeader(text)):
	default:
		return Verdict{}, false
	}

	if (containsAny(lower, delayWords) && !replyCode().MatchString(text)) || containsAny(strings.ToLower(m.Subject), delayWords) {
		v.Kind = desk.MailDelayed
	}

	for _, a := range mimeparse.ParseAddressList(m.Header.All("X-Failed-Recipients")) {
		v.Recipients = append(v.Recipients, Recipient{
			Address: a.Addr,
			Action:  string(v.Kind),
			Status:  statusCode(text),
		})
	}
	return v, true
}

// quotesHeader reports whether text contains the raw header of another message.
func quotesHeader(text string) bool {
	_, after, ok := strings.Cut(text, "\nReceived: ")
	return ok && strings.Contains(strings.ToLower(after), "\nmessage-id: ")
}

// fromDaemon reports whether the sender is a mail system, such as MAILER-DAEMON.
func fromDaemon(m *Message) bool {
	if path := strings.Trim(m.Header.Raw("Return-Path"), "<> "); path != "" {
		local, _ := mimeparse.Address{Addr: path}.Split()
		ambiguous := strings.EqualFold(local, "postmaster") || strings.HasPrefix(strings.ToLower(local), "bounce")
		if daemonLocal().MatchString(local) && !ambiguous {
			return true
		}
	}

	from := m.FromAddress()
	local, _ := from.Split()
	switch {
	case from.Addr == "":
		return daemonLocal().MatchString(strings.ReplaceAll(from.Name, " ", "-")) || nullSender(m)
	case strings.EqualFold(local, "bounce") || strings.EqualFold(local, "bounces"):
		return nullSender(m)
	}

	return daemonLocal().MatchString(local)
}

// fromRoleAddress reports whether From is a system address that people also write from.
func fromRoleAddress(m *Message) bool {
	local, _ := m.FromAddress().Split()
	return strings.EqualFold(local, "postmaster") || strings.EqualFold(local, "mail-admin") || strings.EqualFold(local, "mailadmin")
}

// mayBeHuman reports whether From does not look like a notification address.
func mayBeHuman(m *Message) bool {
	local, _ := m.FromAddress().Split()
	return !containsAny(strings.ToLower(local), []string{"no-reply", "noreply", "notification", "bounce"})
}

// normalise converts s to lower case, collapses whitespace and straightens apostrophes.
func normalise(s string) string {
	s = strings.ReplaceAll(strings.ToLower(s), "’", "'")
	return strings.Join(strings.Fields(s), " ")
}
