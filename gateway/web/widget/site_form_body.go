// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/photo"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
)

// siteFormBody is the body limit of a library's own form. A larger body is read up to the limit,
// so that patrons get their text back along with the error.
var siteFormBody = web.BodyLimit{Max: maxKeptBytes + web.MaxBody, Upload: true, Partial: true}

var errAttachmentsFull error = web.Invalid(fileField, "There are too many files, or they exceed 10 MB in total.")

// postedForm is the body of a question form.
type postedForm struct {
	values   url.Values
	uploads  []spooledFile
	fileName string   // of the file that was read last, or rejected
	spool    *os.File // unlinked temporary file with the uploads; nil if there are none
	size     int64    // of spool
	fileErr  error    // why a file was rejected; fields that follow it were not read
}

// spooledFile is a section of postedForm.spool.
type spooledFile struct {
	name    string
	content *io.SectionReader
}

func (f *postedForm) close() {
	if f.spool != nil {
		_ = f.spool.Close()
	}
}

// readSiteForm reads a form in either encoding. The caller closes form, even after an error. After
// files.ErrTextTooLarge, form has the values up to the limit.
func (s *Service) readSiteForm(r *http.Request, form *postedForm) error {
	kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	switch kind {
	case "application/x-www-form-urlencoded":
		body, readErr := io.ReadAll(http.MaxBytesReader(nil, r.Body, web.MaxBody))
		if _, ok := errors.AsType[*http.MaxBytesError](readErr); ok {
			form.values = parseFormLink(string(body)) // it may end within an escape
			return files.ErrTextTooLarge
		}

		values, err := url.ParseQuery(string(body))
		if err != nil || readErr != nil {
			return web.BadRequest("The form data is incomplete.")
		}
		form.values = values
	case "multipart/form-data":
		if err := s.readFormParts(r, form); err != nil {
			return err
		}
	default:
		return web.NewProblem(http.StatusUnsupportedMediaType, web.CodeMediaType, "This endpoint only accepts HTML forms.")
	}

	if !validUTF8(form.values) {
		return web.BadRequest(`The form is not valid UTF-8. Add accept-charset="utf-8" to it.`)
	}
	return nil
}

// readFormParts streams a multipart form: text into memory, the file to disk.
func (s *Service) readFormParts(r *http.Request, form *postedForm) error {
	parts, err := files.NewParts(r)
	if err != nil {
		return err
	}

	form.values = url.Values{}
	for form.fileErr == nil {
		part, err := parts.Next()
		if part == nil {
			return err
		}

		receive := func() error { return s.receiveFormFile(r, form, part) }
		switch {
		case isKeptFile(part):
			form.fileErr = parts.ReadUpTo(maxKeptBytes, receive)
		case part.FileName() != "":
			form.fileErr = parts.ReadFile(receive)
		case part.FormName() != "":
			value, err := io.ReadAll(part)
			if err != nil {
				form.values.Add(part.FormName(), strings.ToValidUTF8(string(value), ""))
				return files.BodyProblem(err)
			}
			form.values.Add(part.FormName(), string(value))
		}
	}
	return nil
}

// receiveFormFile spools a file within the network's upload limits. It skips files in fields other
// than fileField.
func (s *Service) receiveFormFile(r *http.Request, form *postedForm, part *multipart.Part) error {
	network := s.server.NetworkOf(r)
	name, content := openFilePart(part, s.uploads.meter(part, network))
	if ok, wait := s.fileRate.TakeShare(network.Key, network.Share); !ok {
		form.fileName = name
		return web.Throttled(wait, "Too many files at once. Please send the form again in a minute.")
	}

	if part.FormName() != fileField && !isKeptFile(part) {
		if _, err := io.Copy(io.Discard, content); err != nil {
			form.fileName = name
			return files.BodyProblem(err)
		}
		return nil
	}

	form.fileName = name
	if form.spool != nil && len(form.uploads) >= s.maxAttachments() {
		return errAttachmentsFull
	}
	return form.spoolFile(content)
}

func (f *postedForm) spoolFile(content io.Reader) (err error) {
	if f.spool == nil {
		f.spool, err = os.CreateTemp("", "form")
		if err == nil {
			err = os.Remove(f.spool.Name()) // a crash must not leave a patron's file behind
		}
	}

	var size int64
	if err == nil {
		size, err = io.Copy(f.spool, io.LimitReader(content, desk.MaxFile-f.size+1))
	}

	_, diskFailed := errors.AsType[*os.PathError](err)
	switch {
	case diskFailed:
		return fmt.Errorf("spool the file of a form: %w", err)
	case err != nil:
		return files.BodyProblem(err)
	case size > desk.MaxFile:
		return files.ErrTooLarge
	case f.size+size > desk.MaxFile:
		return errAttachmentsFull
	}

	f.uploads = append(f.uploads, spooledFile{f.fileName, io.NewSectionReader(f.spool, f.size, size)})
	f.size += size
	return nil
}

// loadFiles reads the files into memory. It stops at one that is unusable, and drops it.
func (f *postedForm) loadFiles() (all []FormFile, err error) {
	for i, upload := range f.uploads {
		f.fileName = upload.name
		file, err := upload.load()
		if err != nil {
			f.uploads = slices.Delete(f.uploads, i, i+1)
			return nil, err
		}
		all = append(all, *file)
	}
	return all, nil
}

// load reads the file, without a photo's location.
func (f spooledFile) load() (*FormFile, error) {
	stripped, err := photo.Strip(f.content)
	if err != nil {
		return nil, files.DamagedPhoto()
	}
	defer func() { _ = stripped.Close() }()

	data, err := io.ReadAll(io.LimitReader(stripped, desk.MaxFile))
	if err != nil {
		return nil, files.UploadProblem(err)
	}
	return &FormFile{Name: f.name, Type: files.TypeOf(data, f.name), Data: data}, nil
}
