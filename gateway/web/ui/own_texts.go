// SPDX-License-Identifier: Apache-2.0

package ui

// OwnTexts are a department's own words for its patrons, as plain text. Pages show them beside the
// translated sentences. Each may be empty.
type OwnTexts struct {
	Greeting   string // while the patron waits
	Unanswered string // when the patron has waited in vain
	AfterChat  string // with the rating
	FormIntro  string // under the question form's heading
	Receipt    string // after a question is sent
}
