// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"github.com/nyaruka/phonenumbers/v2"

	"refdesk/cluster/desk"
)

// minForeignDigits keeps short codes from being read as international numbers.
const minForeignDigits = 9

// normalizePhone converts a result of desk.ParsePhone to E.164, taking the country from the library's
// number. It leaves names, short codes and ambiguous numbers as they are, because a wrong guess would
// send the reply to a stranger.
func normalizePhone(phone, library string) string {
	home, err := phonenumbers.Parse(library, "")
	if err != nil || strings.Trim(phone, "0123456789") != "" {
		return phone
	}

	var readings []string
	region := phonenumbers.GetRegionCodeForCountryCode(int(home.GetCountryCode()))
	if n, err := phonenumbers.Parse(phone, region); err == nil && isSpellingOf(phone, n) {
		readings = append(readings, phonenumbers.Format(n, phonenumbers.E164))
	}
	if n, err := phonenumbers.Parse("+"+phone, ""); err == nil && len(phone) >= minForeignDigits && isMobile(n) {
		readings = append(readings, "+"+phone)
	}

	if len(slices.Compact(readings)) != 1 {
		return phone
	}
	return readings[0]
}

// isSpellingOf reports whether digits are the complete national or international form of n.
func isSpellingOf(digits string, n *phonenumbers.PhoneNumber) bool {
	national := phonenumbers.NormalizeDigitsOnly(phonenumbers.Format(n, phonenumbers.NATIONAL))
	if digits == national && (isMobile(n) || strings.HasPrefix(digits, "0")) {
		return phonenumbers.IsPossibleNumberWithReason(n) == phonenumbers.IS_POSSIBLE
	}
	return len(digits) >= minForeignDigits && "+"+digits == phonenumbers.Format(n, phonenumbers.E164)
}

func isMobile(n *phonenumbers.PhoneNumber) bool {
	kind := phonenumbers.GetNumberType(n)
	return kind == phonenumbers.MOBILE || kind == phonenumbers.FIXED_LINE_OR_MOBILE
}

// identify returns a phone's normalised number, and the other forms that lead to it.
func (s *Service) identify(phone, library string) (number string, aliases []desk.PhoneAlias) {
	number = normalizePhone(phone, library)
	n, err := phonenumbers.Parse(number, "")
	if err != nil {
		return number, nil
	}

	national := phonenumbers.NormalizeDigitsOnly(phonenumbers.Format(n, phonenumbers.NATIONAL))
	for _, form := range []string{national, desk.PhoneDigits(number)} {
		if form != number && normalizePhone(form, library) == number {
			aliases = append(aliases, desk.PhoneAlias{Phone: form, Hash: s.phoneHash(form, library)})
		}
	}
	return number, aliases
}

// phoneHash returns the key of a phone's opt-out from one of the library's numbers.
func (s *Service) phoneHash(phone, library string) string {
	mac := hmac.New(sha256.New, s.cfg.HashKey)
	fmt.Fprintf(mac, "sms %s %s", desk.PhoneDigits(library), desk.PhoneDigits(phone))
	return hex.EncodeToString(mac.Sum(nil))
}
