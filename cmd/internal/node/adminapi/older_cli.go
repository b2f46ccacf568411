// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/replica"
)

// The CLI changes a department or library by sending back the whole record. That of an earlier release
// omits the fields of later levels, which then keep their stored values.

type departmentArgs struct {
	desk.Department
	ShowsDayNames *bool   // nil if the CLI knows no fields of level 15
	StaffNotice   *string // nil if the CLI knows no fields of level 16
}

func (s *Server) setDepartment(ctx context.Context, args departmentArgs) (*desk.Department, error) {
	d := args.Department
	if args.ShowsDayNames != nil {
		d.ShowsDayNames = *args.ShowsDayNames
	}
	if args.StaffNotice != nil {
		d.StaffNotice = *args.StaffNotice
	}

	stored, err := desk.Read(ctx, s.Store, replica.Admin(), func(r desk.Reader) (*desk.Department, error) {
		return r.Department(d.ID)
	})
	if desk.IgnoreNotFound(err) != nil {
		return nil, err
	}
	if err == nil && args.StaffNotice == nil {
		d.Periods = stored.Periods
		d.StaffNotice = stored.StaffNotice
		d.StaffNoticeUntil = stored.StaffNoticeUntil
	}
	if err == nil && args.ShowsDayNames == nil {
		d.OutageUntil = stored.OutageUntil
		d.ShowsDayNames = stored.ShowsDayNames
		d.UnansweredText = stored.UnansweredText
		d.AfterChatText = stored.AfterChatText
		d.FormIntro = stored.FormIntro
		d.ReceiptText = stored.ReceiptText
		d.EmailFooter = stored.EmailFooter
	}
	return s.manager().SetDepartment(ctx, d, nil)
}

type libraryArgs struct {
	desk.Library
	PrivacyURL *string
}

func (s *Server) setLibrary(ctx context.Context, args libraryArgs) (*desk.Library, error) {
	l := args.Library
	if args.PrivacyURL != nil {
		l.PrivacyURL = *args.PrivacyURL
		return s.manager().SetLibrary(ctx, l)
	}

	stored, err := desk.Read(ctx, s.Store, replica.Admin(), func(r desk.Reader) (*desk.Library, error) {
		return r.Library(l.ID)
	})
	if desk.IgnoreNotFound(err) != nil {
		return nil, err
	}
	if err == nil {
		l.PrivacyURL = stored.PrivacyURL
	}
	return s.manager().SetLibrary(ctx, l)
}
