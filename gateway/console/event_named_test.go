// SPDX-License-Identifier: Apache-2.0

package console

import (
	"errors"
	"testing"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/stafftext"
)

// TestMayHaveEventTextHasNoFalseNegatives generates random events. Whenever Delivery.MayHaveText is false
// for an account, the event must have no text for it.
func TestMayHaveEventTextHasNoFalseNegatives(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := desktest.NewCurrentStore()
		if err := s.Library(); err != nil {
			t.Fatal(err)
		}

		var at desk.Cursor
		for range rapid.IntRange(1, 40).Draw(t, "length") {
			_, err := s.Do(t.Context(), desktest.DrawRequest(t))
			var refused *desk.Error
			if err != nil && !errors.As(err, &refused) {
				t.Fatal(err)
			}

			var b desk.Batch
			err = s.Read(func(src desk.ReadTx) (err error) {
				b, err = desk.EventsAfter(src, desk.NodeActor("n0"), desk.TopicAll(), at, 0)
				return err
			})
			if err != nil {
				t.Fatal(err)
			}

			at = b.Cursor
			for _, account := range []string{"ana", "ben", "lena", "dora"} {
				err := s.View(t.Context(), desk.StaffActor(account, ""), func(r desk.Reader) error {
					for _, e := range b.Events {
						if text := stafftext.EventForXMPP(r, account, e).Text; text != "" && !stafftext.DeliveryOf(account, e).MayHaveText {
							t.Errorf("%s would miss of %s: %s", account, e.Kind, text)
						}
					}
					return nil
				})
				if err != nil {
					t.Fatal(err)
				}
			}
		}
	})
}
