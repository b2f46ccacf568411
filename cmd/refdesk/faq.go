// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/google/renameio/v2"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/faqfile"
)

func faqImport() importCommand {
	return importCommand{
		kind:     desk.ImportedFAQs,
		fileHint: "a spreadsheet (.csv, .xlsx), a text file",
		flags: func(in *invocation, a *adminapi.ImportArgs) func() error {
			in.flags.BoolVar(&a.Table, "csv", false, "read the file as CSV instead of detecting its format")
			in.flags.BoolVar(&a.CopyPictures, "copy-pictures", false, "download the pictures that are still on the old service")
			return func() error { return nil }
		},
	}
}

// faqExport writes all FAQs as text, or as a table if the file name ends in .csv. The import reads both.
func faqExport(ctx context.Context, in *invocation, name string) error {
	all, err := adminapi.ExportFAQs(ctx, in.dir)
	if err != nil {
		return err
	}

	var b bytes.Buffer
	write := faqfile.WriteText
	if strings.EqualFold(filepath.Ext(name), ".csv") {
		write = faqfile.WriteTable
	}
	if err := write(&b, all); err != nil {
		return err
	}

	return in.save(name, b.Bytes(), fmt.Sprintf("Exported %d FAQs to %s.", len(all), name))
}

// faqRedirects writes the old and new URLs of imported FAQs.
func faqRedirects(ctx context.Context, in *invocation, name string) error {
	var b bytes.Buffer
	if err := adminapi.WriteFAQRedirects(ctx, in.dir, &b); err != nil {
		return err
	}
	return in.save(name, b.Bytes(), "Exported the redirects to "+name+".")
}

// save writes an export to a file and prints message. If name is "" or "-", it writes only the
// data, to standard output.
func (in *invocation) save(name string, data []byte, message string) error {
	if name == "" || name == "-" {
		_, err := in.rawOut.Write(data)
		return err
	}
	if err := renameio.WriteFile(name, data, 0o644); err != nil {
		return fmt.Errorf("write the export: %w", err)
	}

	fmt.Fprintln(in.stdout, message)
	return nil
}
