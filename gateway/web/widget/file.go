// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"net/http"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
)

// fileResponse is the response of POST /chats/{chat}/files.
type fileResponse struct {
	Seq  uint64 `json:"seq"`
	File string `json:"file"` // download URL
}

// postFile handles POST /chats/{chat}/files. It stores the content on a quorum and then commits the
// message, before it responds.
func (s *Service) postFile(w http.ResponseWriter, r *http.Request, p patron) error {
	limitKey, err := s.allowUpload(r, p)
	if err != nil {
		return err
	}

	s.presence.touch(p)
	up, err := s.cfg.Files.Receive(r, limitKey)
	if err != nil {
		return err
	}

	var key desk.IdempotencyKey
	if up.ID != "" {
		if err := validateClientID(up.ID); err != nil {
			return err
		}
		key = p.key(up.ID)
	}
	if err := s.limitLength(r.Context(), p, up.ID); err != nil {
		return err
	}

	command := up.Command(p.chat)
	if up.Seen != "" {
		seen, err := strconv.ParseUint(up.Seen, 10, 64)
		if err != nil {
			return web.Invalid("seen", "The value must be the seq of an event, or 0.")
		}
		command.Seen = seenSeq(&seen)
	}

	result, err := s.commit(r.Context(), p.actor(), key, command)
	if err != nil {
		return files.UploadProblem(err)
	}
	s.presence.messageSent(p)

	f := &desk.File{ID: command.File, Name: command.Name}
	if result.Replayed {
		f, err = s.fileOf(r.Context(), p, result)
		if err != nil {
			return err
		}
	}
	return writeJSON(w, createdStatus(result.Replayed), fileResponse{result.Seq, s.cfg.Files.URL(f)})
}

// allowUpload applies the rate limits of uploads before the body is read. It returns the key that
// counts uploads in progress.
func (s *Service) allowUpload(r *http.Request, p patron) (key string, err error) {
	net := s.server.NetworkOf(r)
	for _, x := range []web.Network{{Key: p.hash, Share: 1}, net} {
		if ok, wait := s.fileRate.TakeShare(x.Key, x.Share); !ok {
			return "", web.Throttled(wait, "Too many files at once; send this one again with the same id.")
		}
	}
	if _, err := s.unbannedChat(r.Context(), p); err != nil {
		return "", err
	}

	r.Body = s.uploads.meter(r.Body, net)
	if net.Share > 1 { // uploads of a whole campus don't wait for each other
		return p.hash, nil
	}
	return net.Key, nil
}

// fileOf returns the file created by the first attempt of a retried upload, waiting for this node
// to apply it.
func (s *Service) fileOf(ctx context.Context, p patron, result desk.Result) (*desk.File, error) {
	if err := s.waitApplied(ctx, result.Seq); err != nil {
		return nil, &desk.Error{Code: desk.NoQuorum}
	}
	return desk.ReadLatest(ctx, s.store, p.actor(), func(rd desk.Reader) (*desk.File, error) {
		return rd.ChatMessageFile(p.chat, result.MessageNumber)
	})
}
