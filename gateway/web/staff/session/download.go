// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"
	"time"
)

// CSVType is the media type of CSV downloads.
const CSVType = "text/csv; charset=utf-8"

// SetDownloadHeaders marks the response as an attachment with the given file name.
func SetDownloadHeaders(w http.ResponseWriter, name, contentType string) {
	w.Header().Set("Content-Type", contentType)
	w.Header().Set("Content-Disposition", `attachment; filename="`+name+`"`)
}

// ExportWriteTimeout is the write deadline for each part of a streamed export.
const ExportWriteTimeout = time.Minute

// AbortExport logs err and aborts the connection. Once the response has started, that is the only
// way to tell the browser that the file is incomplete.
func (s *Service) AbortExport(r *http.Request, who *Identity, of string, err error) {
	s.Log.WarnContext(r.Context(), "an export ended early", "of", of, "staff", who.Account, "err", err)
	panic(http.ErrAbortHandler)
}
