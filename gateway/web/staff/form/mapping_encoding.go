// SPDX-License-Identifier: Apache-2.0

package form

import (
	"errors"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// encodingChoice is the template data for choosing the encoding of a file that is not UTF-8.
type encodingChoice struct {
	*sheet.EncodingQuestion
	Key     string
	Choices []Choice
}

// newEncodingChoice returns nil if q is nil.
func newEncodingChoice(q *sheet.EncodingQuestion) *encodingChoice {
	if q == nil {
		return nil
	}

	var options []string
	if q.Default == "" {
		options = []string{"", "Choose…"}
	}
	for _, o := range sheet.Encodings() {
		options = append(options, o.ID, o.Label)
	}
	return &encodingChoice{q, sheet.EncodingKey, Choices(q.Choice, options...)}
}

// WithPresetEncoding adds the default encoding to the choices, if err says that the file needs one.
func WithPresetEncoding(choices []desk.FieldValue, err error) (_ []desk.FieldValue, added bool) {
	refusal, ok := errors.AsType[*sheet.EncodingError](err)
	if !ok || refusal.Default == "" || sheet.OverridesFrom(choices).Encoding() != "" {
		return choices, false
	}
	return append(slices.Clip(choices), desk.FieldValue{Name: sheet.EncodingKey, Value: refusal.Default}), true
}

// OfferEncodings makes the page show the list of encodings if err is about them.
func OfferEncodings(report *sheet.Report, err error) {
	if refusal, ok := errors.AsType[*sheet.EncodingError](err); ok {
		report.EncodingQuestion = &refusal.EncodingQuestion
	}
}

// RequireEncoding returns a validation error if an upload was read in a preset encoding that the user has
// not seen yet.
func RequireEncoding(r *http.Request, report *sheet.Report) error {
	if report.EncodingQuestion == nil || r.PostFormValue(sheet.EncodingKey) != "" {
		return nil
	}
	return Invalid("Nothing was imported. Please check the encoding first.", "file").Err()
}
