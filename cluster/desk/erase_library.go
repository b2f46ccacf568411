// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"reflect"
	"slices"
	"strings"
)

// This file lists the library's own records that mention a person. An erasure does not rewrite them.

// KeptKind is a kind of record that an erasure leaves unchanged. The values are stored.
type KeptKind string

// The kinds, with the meaning of KeptText.ID.
const (
	KeptFAQ           KeptKind = "faq"            // its slug
	KeptSharedReply   KeptKind = "saved-reply"    // its name
	KeptPersonalReply KeptKind = "personal-reply" // its owner's account
	KeptImportUndo    KeptKind = "import-undo"    // what an import replaced; no ID
	KeptDepartment    KeptKind = "department"
	KeptHolidays      KeptKind = "holidays" // the department
	KeptRota          KeptKind = "rota"     // the department
	KeptWidget        KeptKind = "widget"   // the department
	KeptLibrary       KeptKind = "library"
	KeptAccount       KeptKind = "account"
	KeptSignIn        KeptKind = "sign-in" // what an identity provider reported; no ID
	KeptSetting       KeptKind = "setting" // its name
	KeptMailAccount   KeptKind = "mail-account"
	KeptSMS           KeptKind = "sms"     // no ID
	KeptAPIKey        KeptKind = "api-key" // no ID
	KeptWebhook       KeptKind = "webhook" // no ID
)

// KeptText is a record of the library's own that mentions a person.
type KeptText struct {
	Kind KeptKind
	ID   string
}

// reviewLibraryTexts fills ErasureReview.Texts.
func (c *erasureCounter) reviewLibraryTexts() {
	reviewTexts(c, func(faq *FAQ) KeptText {
		faq.Also = nil // see scrubFAQ
		if faq.State != FAQDraft {
			return KeptText{KeptFAQ, faq.Slug}
		}

		kept := KeptText{KeptFAQ, faq.Slug}
		faq.Slug = "" // see scrubDraftFAQ
		c.person.redactFAQ(faq)
		return kept
	})
	reviewTexts(c, func(b *faqBefore) KeptText {
		b.Slug = ""
		b.Was = FAQ{Topics: b.Was.Topics, OldID: b.Was.OldID, OldURL: b.Was.OldURL, Copied: b.Was.Copied, Renames: b.Was.Renames}
		return KeptText{Kind: KeptImportUndo}
	})
	reviewTexts(c, func(r *SavedReply) KeptText {
		if r.Owner == "" || strings.HasPrefix(r.Owner, "#") {
			return KeptText{KeptSharedReply, r.Name}
		}
		return KeptText{KeptPersonalReply, r.Owner}
	})
	reviewTexts(c, func(*importItem) KeptText { return KeptText{Kind: KeptImportUndo} })

	reviewTexts(c, func(d *Department) KeptText {
		d.StaffNotice = "" // see scrubDepartment
		c.tally.EmailRules += c.person.removeEmailRules(d)
		return KeptText{KeptDepartment, d.ID}
	})
	reviewTexts(c, func(s *Setting) KeptText {
		if department, ok := strings.CutPrefix(s.Name, SpecialHoursSetting); ok {
			return KeptText{KeptHolidays, department}
		}
		return KeptText{KeptSetting, s.Name}
	})
	reviewTexts(c, func(r *Rota) KeptText { return KeptText{KeptRota, r.Department} })
	reviewTexts(c, func(w *Widget) KeptText { return KeptText{KeptWidget, w.Department} })
	reviewTexts(c, func(l *Library) KeptText { return KeptText{KeptLibrary, l.ID} })

	reviewTexts(c, func(p *Staff) KeptText { return KeptText{KeptAccount, p.Account} })
	reviewTexts(c, func(s *staffSignature) KeptText { return KeptText{KeptAccount, s.Account} })
	reviewTexts(c, func(a *StaffAddress) KeptText { return KeptText{KeptAccount, a.Account} })
	reviewTexts(c, func(d *Device) KeptText { return KeptText{KeptAccount, d.Account} })
	reviewTexts(c, func(s *Session) KeptText { return KeptText{KeptAccount, s.Account} })
	reviewTexts(c, func(i *Identity) KeptText { return KeptText{KeptAccount, i.Account} })
	reviewTexts(c, func(n *AccountChangeNotice) KeptText { return KeptText{KeptAccount, n.Account} })
	reviewTexts(c, func(d *AccountData) KeptText {
		d.Data = nil // it is redacted
		return KeptText{KeptAccount, d.Account}
	})
	reviewTexts(c, func(*UsernameConflict) KeptText { return KeptText{Kind: KeptSignIn} })
	reviewTexts(c, func(*SignInReport) KeptText { return KeptText{Kind: KeptSignIn} })

	reviewTexts(c, func(a *MailAccount) KeptText { return KeptText{KeptMailAccount, a.ID} })
	reviewTexts(c, func(s *MailAccountStatus) KeptText { return KeptText{KeptMailAccount, s.Account} })
	reviewTexts(c, func(r *MailTestResult) KeptText { return KeptText{KeptMailAccount, r.Account} })
	reviewTexts(c, func(*SMSNumber) KeptText { return KeptText{Kind: KeptSMS} })
	reviewTexts(c, func(*APIKey) KeptText { return KeptText{Kind: KeptAPIKey} })
	reviewTexts(c, func(*Webhook) KeptText { return KeptText{Kind: KeptWebhook} })
	reviewTexts(c, func(*WebhookStatus) KeptText { return KeptText{Kind: KeptWebhook} })
}

// reviewTexts lists the records of a table in which any string mentions the person. describe names a
// record, and clears those of its fields that the erasure does change.
func reviewTexts[T any, P recordPointer[T]](c *erasureCounter, describe func(P) KeptText) {
	mentions := func(text string) bool {
		isSlug := validName(text) && strings.ContainsAny(text, "-._")
		return (isSlug && c.person.inSlug(text)) || (c.mayMention([]byte(text)) && c.person.redactFrom(&text))
	}

	for x := range each[T, P](c.src, Range{}) {
		kept := describe(x)
		v := reflect.ValueOf(x).Elem()
		if shapeOf(v.Type()).anyString(v, mentions) {
			c.keepText(kept)
		}
	}
}

func (c *erasureCounter) keepText(kept KeptText) {
	if !slices.Contains(c.review.Texts, kept) {
		c.review.Texts = append(c.review.Texts, kept)
	}
}

// anyString reports whether f holds for a non-empty string anywhere in v.
func (s *shape) anyString(v reflect.Value, f func(string) bool) bool {
	switch s.kind {
	case reflect.String:
		return v.Len() > 0 && f(v.String())
	case reflect.Struct:
		return slices.ContainsFunc(s.fields, func(x field) bool { return x.anyString(v.Field(x.index), f) })
	case reflect.Slice:
		for i := 0; s.elem.kind != reflect.Uint8 && i < v.Len(); i++ {
			if s.elem.anyString(v.Index(i), f) {
				return true
			}
		}
	}
	return false
}
