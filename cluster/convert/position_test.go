// SPDX-License-Identifier: Apache-2.0

package convert

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

func TestOlderReleaseAnswersOnlyWithConvertedData(t *testing.T) {
	own, err := Responder{Current: func() Position { return old(entry(2, 9), entry(2, 9)) }}.Position()
	if err != nil {
		t.Fatal(err)
	}

	for answer, want := range map[string]error{
		string(own): nil,
		fmt.Sprintf(`{"Level":%d,"Running":true}`, desk.Floor):             nil,
		fmt.Sprintf(`{"Level":%d,"Running":true}`, desk.Floor-1):           errOtherFloor,
		fmt.Sprintf(`{"Floor":%d,"Level":%d}`, desk.Floor-1, desk.Floor-2): errOtherFloor,
	} {
		if _, got := decodePosition([]byte(answer)); got != want {
			t.Errorf("%s: got %v, want %v", answer, got, want)
		}
	}
}
