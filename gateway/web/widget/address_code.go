// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"crypto/rand"
	"fmt"
	"math/big"
	"strings"

	"refdesk/cluster/desk"
)

// SendCode implements console.AddressCodes. The email contains the verification code but no chat
// content, since the address is not verified yet.
func (s *Service) SendCode(ctx context.Context, actor desk.Actor, number uint64) (desk.Result, error) {
	chat, library, err := s.readChatAndLibrary(ctx, actor, number)
	if err == nil {
		err = chat.CheckCanSendCode()
	}
	if err != nil {
		return desk.Result{}, err
	}

	n, err := rand.Int(rand.Reader, big.NewInt(1_000_000))
	if err != nil {
		return desk.Result{}, fmt.Errorf("generate code: %w", err)
	}

	code := fmt.Sprintf("%0*d", desk.CodeDigits, n)
	language := s.server.Pages().Language(s.server.Pages().Locale(chat.Locale))
	err = s.cfg.Mailer.QueueOnce(ctx, desk.SystemMail{
		ID:       strings.ToLower(rand.Text()),
		To:       chat.Email,
		Deadline: desk.TimeOf(s.cfg.Now().Add(desk.CodeTTL)),
		Chat:     number,
		Subject:  language.Mail.Fill("code.subject", "library", library),
		Text:     language.Mail.Fill("code.text", "library", library, "code", code),
	})
	if err != nil {
		return desk.Result{}, err
	}

	return s.store.Do(ctx, desk.Request{Actor: actor, Command: &desk.SendAddressCode{
		Chat:  number,
		Email: chat.Email,
		Hash:  desk.CodeHash(chat, code),
		Text:  language.Pages.Fill("code.sent"), // without the address, which may come from the directory
	}})
}

// readChatAndLibrary returns a chat and its library's name, falling back to the department's public
// name.
func (s *Service) readChatAndLibrary(
	ctx context.Context, actor desk.Actor, number uint64,
) (chat *desk.Chat, library string, err error) {
	library, err = desk.Read(ctx, s.store, actor, func(rd desk.Reader) (name string, err error) {
		chat, err = rd.Chat(number)
		if err != nil {
			return "", err
		}

		name = rd.LibraryName(chat.Department)
		if name != "" {
			return name, nil
		}

		department, err := rd.Department(chat.Department)
		if err != nil {
			return "", err
		}
		return department.PatronName(), nil
	})
	return chat, library, err
}
