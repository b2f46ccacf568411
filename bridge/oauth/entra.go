// SPDX-License-Identifier: Apache-2.0

package oauth

import (
	"slices"
	"strconv"
	"strings"
)

const browserOrApp = "Sign in with a browser instead of a device code, or give the application access to the mailbox"

// entraAdvice says what to do about errors of Microsoft Entra ID
// (learn.microsoft.com/entra/identity-platform/reference-error-codes).
var entraAdvice = []struct {
	code   int
	advice string
}{
	{53003, "A Conditional Access policy blocks this sign-in; Entra's sign-in log shows which. " + browserOrApp},
	{530035, "Entra's security defaults block this sign-in. They also disable SMTP AUTH, so an admin has to " +
		"turn them off or replace them with Conditional Access. " + browserOrApp},
	{530036, "A Conditional Access policy now blocks tokens that came from a device code. " + browserOrApp},
	{65001, "Ask an Entra admin to grant admin consent for the application's API permissions"},
	{7000222, "Create a new client secret, and enter it on the account's page or with refdesk mail set"},
	{7000218, "Allow public client flows in the application's registration and list http://localhost under " +
		"Mobile and desktop applications, or sign in on the page with a client secret"},
}

// advice returns what an admin can do about an Entra error, or "". A token response lists its error
// codes, but a redirect has them only in the description.
func (r errorResponse) advice() string {
	for _, known := range entraAdvice {
		described := strings.Contains(r.Description, "AADSTS"+strconv.Itoa(known.code)+":")
		if described || slices.Contains(r.Codes, known.code) {
			return known.advice
		}
	}
	return ""
}
