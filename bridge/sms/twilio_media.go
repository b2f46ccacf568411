// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"mime"
	"net/http"
	"net/url"
	"path"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

const (
	maxMedia          = 10 // files in one text
	maxMediaRedirects = 3
)

var errMediaLimit = errors.New("the attachments exceed the limits")

// Media builds its URLs from the message's SID, and ignores those in the webhook.
func (t twilio) Media(ctx context.Context, id string) (files []mail.File, err error) {
	var list struct {
		Media []struct {
			SID  string
			Type string `json:"content_type"`
		} `json:"media_list"`
	}
	base := t.resource("/Messages/" + url.PathEscape(id) + "/Media")
	if err := t.get(ctx, base+".json", &list); err != nil {
		return nil, err
	}

	size := 0
	for i, item := range list.Media {
		data, err := t.download(ctx, base+"/"+url.PathEscape(item.SID))
		if err != nil {
			return files, err
		}

		size += len(data)
		if i == maxMedia || size > desk.MaxAttachedBytes {
			return files, errMediaLimit
		}

		mediaType, _, _ := mime.ParseMediaType(item.Type)
		mediaType = cmp.Or(mediaType, "application/octet-stream")
		name := fmt.Sprintf("attachment-%d.%s", i+1, path.Base(mediaType))
		files = append(files, mail.File{Name: name, Type: mediaType, Data: data})
	}
	return files, nil
}

// download follows the API's redirects to Twilio's storage, which gets no credentials.
func (t twilio) download(ctx context.Context, address string) ([]byte, error) {
	for hop := range maxMediaRedirects + 1 {
		resp, err := t.request(ctx, address, nil, hop == 0)
		if err != nil || resp.status == http.StatusOK {
			return resp.body, err
		}

		address = resp.header.Get("Location")
		if !t.hostsMedia(address) {
			return nil, statusError(resp.status)
		}
	}
	return nil, errors.New("too many redirects")
}

// hostsMedia reports whether a URL belongs to the API or to Twilio's storage.
func (t twilio) hostsMedia(address string) bool {
	u, err := url.Parse(address)
	if err != nil {
		return false
	}

	inBucket := u.Host == "s3-external-1.amazonaws.com" && strings.HasPrefix(path.Clean(u.Path), "/media.twiliocdn.com/")
	inStorage := u.Scheme == "https" && (inBucket || strings.HasSuffix(u.Host, ".twiliocdn.com"))
	return inStorage || strings.HasPrefix(address, t.origin()+"/")
}
