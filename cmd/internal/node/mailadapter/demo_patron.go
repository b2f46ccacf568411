// SPDX-License-Identifier: Apache-2.0

package mailadapter

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"net"
	"regexp"
	"strings"
	"time"

	"github.com/emersion/go-smtp"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/web/staff/tickets"
)

// DemoPatron is the mail client of the demo's patron.
type DemoPatron struct {
	Listener net.Addr // the node's own SMTP listener
	To       string   // the library's email address
}

// Send implements tickets.Deps.EmailLibrary.
func (p DemoPatron) Send(ctx context.Context, email tickets.DemoEmail) error {
	raw, err := p.compose(email)
	if err != nil {
		return err
	}

	conn, err := new(net.Dialer).DialContext(ctx, p.Listener.Network(), p.Listener.String())
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close() }()
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
	defer stop()

	client := smtp.NewClient(conn)
	return errors.Join(client.SendMail(email.Address, []string{p.To}, bytes.NewReader(raw)), client.Quit())
}

// deskFields matches the header fields that mail.Compose adds, but a patron's client would not.
var deskFields = regexp.MustCompile(`(?m)^X-(Refdesk-Hop|Auto-Response-Suppress): .*\n`)

func (p DemoPatron) compose(email tickets.DemoEmail) ([]byte, error) {
	var picture bytes.Buffer
	if err := png.Encode(&picture, drawShelf()); err != nil {
		return nil, err
	}

	d := mail.Draft{
		From:      mimeparse.Address{Name: email.Name, Addr: email.Address},
		To:        []mimeparse.Address{{Addr: p.To}},
		Subject:   email.Subject,
		Date:      time.Now(),
		MessageID: "<" + rand.Text() + "@mail.example>",
		Boundary:  rand.Text(),
		Text:      email.Text,
		Files:     []mail.File{{Name: tickets.DemoPicture, Type: "image/png", Data: picture.Bytes()}},
	}
	d.HTML = strings.ReplaceAll(locale.MessageHTML(email.Text, false, d.EmbedPicture), "\n", "<br>")

	raw, err := mail.Compose(d)
	return deskFields.ReplaceAll(raw, nil), err
}

// drawShelf draws a row of books with one missing.
func drawShelf() image.Image {
	const books, missing, spine, floor = 14, 8, 27, 108
	covers := []color.RGBA{{29, 92, 99, 255}, {158, 62, 52, 255}, {52, 78, 130, 255}, {196, 146, 58, 255}, {98, 70, 120, 255}}

	shelf := image.NewRGBA(image.Rect(0, 0, 400, 120))
	fill := func(area image.Rectangle, c color.Color) {
		draw.Draw(shelf, area, image.NewUniform(c), image.Point{}, draw.Src)
	}
	fill(shelf.Bounds(), color.RGBA{140, 104, 70, 255})
	fill(image.Rect(0, 0, 400, floor), color.RGBA{240, 233, 220, 255})

	for i := range books {
		if i == missing {
			continue
		}
		left := 12 + i*spine
		fill(image.Rect(left, 14+i*7%23, left+spine-2, floor), covers[i%len(covers)])
		fill(image.Rect(left+5, floor-22, left+spine-7, floor-10), color.White)
	}
	return shelf
}
