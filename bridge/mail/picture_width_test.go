// SPDX-License-Identifier: Apache-2.0

package mail_test

import (
	"testing"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
)

func TestPictureWidth(t *testing.T) {
	for attributes, want := range map[string]int{
		`width="24"`:                             24,
		`width=" 24PX "`:                         24,
		`style="height:.25in;width:.25in"`:       24,
		`width="512" style="width: 18pt;"`:       24,
		`width="24" style="max-width:100px"`:     24,
		`width="24" style="width:auto"`:          24,
		`width="99999999999999999999"`:           600,
		`width="100%"`:                           0,
		`width="-24"`:                            0,
		`style="border-width:2px;line-height:1"`: 0,
	} {
		m := &mail.Message{HTML: `<img src="cid:other" width="7"><img src="cid:Icon" ` + attributes + `><img src="cid:icon" width="9">`}
		if got := m.PictureWidth(mimeparse.Attachment{ContentID: "icon"}); got != want {
			t.Errorf("%s: got %d, want %d", attributes, got, want)
		}
	}

	remote := &mail.Message{HTML: `<img src="https://uni.example/logo.png" width="7">`}
	if got := remote.PictureWidth(mimeparse.Attachment{Name: "scan.png"}); got != 0 {
		t.Errorf("got width %d for a file that is not shown, want 0", got)
	}
}
