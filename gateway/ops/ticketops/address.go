// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"
	"regexp"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
)

// OwnAddressError means that an address was rejected, because email to it would come back to the
// desk.
type OwnAddressError struct{ Address string }

// Error omits the address, because errors are logged.
func (*OwnAddressError) Error() string { return "a recipient is one of the desk's own addresses" }

// Unwrap returns a refusal, for entry points that have no more specific message.
func (*OwnAddressError) Unwrap() error {
	return &desk.Error{Code: desk.Invalid, Field: desk.FieldOwnAddress}
}

// checkAddresses returns an *OwnAddressError for the first of the desk's own addresses.
func (s *Service) checkAddresses(ctx context.Context, addresses ...string) error {
	for _, address := range addresses {
		if address != "" && s.isOwnAddress != nil && s.isOwnAddress(ctx, address) {
			return &OwnAddressError{address}
		}
	}
	return nil
}

// namedAddress matches an address with a display name, as copied from a mail client. Outlook does
// not quote names that contain a comma.
var namedAddress = regexp.MustCompile(`(^|[,;\s])(?:"[^"]*"\s*|[^@<>;"]*)<([^<>\s]+)>`)

// SplitAddresses splits a list of email addresses at commas, semicolons and whitespace. It drops
// display names.
func SplitAddresses(list string) []string {
	list = namedAddress.ReplaceAllString(list, "$1$2")
	isSeparator := func(c rune) bool { return c == ',' || c == ';' || unicode.IsSpace(c) }

	var addresses []string
	for word := range strings.FieldsFuncSeq(list, isSeparator) {
		if address := strings.TrimPrefix(strings.Trim(word, "<>.:"), "mailto:"); address != "" {
			addresses = append(addresses, address)
		}
	}
	return addresses
}

// leadingAddress matches the first item of an address list, and the separator after it. To tell an
// unquoted display name from a sentence, it must have at most four words and not start in lower case.
var leadingAddress = regexp.MustCompile(`^[\s\pZ]*(?:` +
	`(?:"[^"]*"|[\p{Lu}\p{Lo}][^\s@<>;"]*(?: [^\s@<>;"]+){0,3}) *<[^\s@<>]+@[^\s<>]+>[.:]?` +
	`|[^\s\pZ@,;]+@[^\s\pZ,;]*` +
	`)((?: *[,;])*)`)

// CutAddresses splits off the address list at the start of a text, and reads it as SplitAddresses
// does. If a message follows, the list ends at the first address without a comma or semicolon after
// it, so that a message can start with an address that is not a recipient.
func CutAddresses(text string) (addresses []string, message string) {
	var all []string
	ended := false
	message = text

	for {
		match := leadingAddress.FindStringSubmatch(text)
		if match == nil {
			break
		}

		all = append(all, SplitAddresses(match[0])...)
		text = text[len(match[0]):]
		if !ended {
			addresses = all
			message = text
			ended = match[1] == ""
		}
		if ended && strings.HasPrefix(strings.TrimLeft(text, " "), "\n") {
			break
		}
	}

	if strings.TrimSpace(text) == "" {
		return all, ""
	}
	return addresses, strings.TrimSpace(message)
}
