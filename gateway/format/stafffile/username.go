// SPDX-License-Identifier: Apache-2.0

package stafffile

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/gosimple/unidecode"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/slugify"
)

// validAccount matches a username that needs no conversion.
var validAccount = lazyregexp.New(`^[a-z0-9]+([._-][a-z0-9]+)*$`)

// username derives a username from a login, the local part of an email address or a name.
func username(text string) string {
	// Slug handles other scripts, and leaves them out beside a Latin name, as in "Wei Zhang 张伟".
	var ascii strings.Builder
	for _, r := range text {
		plain := unidecode.Unidecode(string(r))
		if unicode.Is(unicode.Latin, r) && validAccount().MatchString(strings.ToLower(plain)) {
			ascii.WriteString(plain)
		} else {
			ascii.WriteRune(r)
		}
	}
	return legacyUsername(ascii.String())
}

// legacyUsername is username without the transliteration of letters such as ø and ß, as releases up to
// 0.16.0 derived it.
func legacyUsername(text string) string {
	if account := strings.ToLower(text); validAccount().MatchString(account) {
		return account
	}
	return strings.ReplaceAll(slugify.Slug(strings.ReplaceAll(text, ".", " ")), "-", ".")
}

// accountOf returns the username that identifies a person without an email address. p.Account was derived
// from source. holders has the existing and new accounts, by username.
func accountOf(p desk.Staff, source string, holders map[string]*desk.Staff) string {
	// Imports before 0.17.0 dropped letters such as ß, so Li Weiß may already have the account li.wei.
	// Use that account, unless its holder's name gives that username today, as Li Wei's does.
	legacy := legacyUsername(source)
	if s := holders[legacy]; s != nil && username(s.Name) != legacy {
		return legacy
	}
	if source != p.Name {
		return p.Account
	}

	// Søren Berg and Soren Berg are two people.
	isOther := func(s *desk.Staff) bool {
		return s != nil && username(s.Name) == p.Account && legacyUsername(s.Name) != legacy
	}

	account := p.Account
	if isOther(holders[account]) {
		for n := 2; holders[account] != nil && legacyUsername(holders[account].Name) != legacy; n++ {
			account = fmt.Sprint(p.Account, n)
		}
	}
	return account
}
