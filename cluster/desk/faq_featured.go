// SPDX-License-Identifier: Apache-2.0

package desk

// FeatureFAQ sets FAQ.Featured without counting as an edit.
type FeatureFAQ struct {
	Slug     string
	Featured bool
}

func (x *FeatureFAQ) apply(s *state) (Result, error) {
	faq, err := s.editableFAQ(x.Slug)
	if err != nil {
		return Result{}, err
	}

	faq.Featured = x.Featured
	put(s, faq)
	return s.faqChanged(faq.Slug), nil
}
