// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"

	"refdesk/gateway/web"
)

// requestPart is the part of POST /questions/with-files that holds the JSON of POST /questions.
const requestPart = "request"

// postQuestionWithFiles handles POST /questions/with-files. It reads the files as the question form does,
// within the same limits.
func (s *Service) postQuestionWithFiles(w http.ResponseWriter, r *http.Request) error {
	var posted postedForm
	defer posted.close()

	if err := s.readFormParts(r, &posted); err != nil {
		return err
	}
	if posted.fileErr != nil {
		return withFileName(posted.fileErr, posted.fileName)
	}
	if !posted.values.Has(requestPart) {
		return web.Invalid(requestPart, "The question is required, as JSON in a part without a file name.")
	}

	var q questionRequest
	if err := decode([]byte(posted.values.Get(requestPart)), &q); err != nil {
		return err
	}
	if err := validateClientID(q.ID); err != nil {
		return err
	}

	result, err := s.askWithFiles(r, &q, &posted)
	switch {
	case err == nil:
		return writeQuestionResponse(w, result)
	case web.AsProblem(err).Field == fileField:
		return withFileName(err, posted.fileName)
	}
	return err
}

// withFileName adds the name of the file that was refused to a client error.
func withFileName(err error, name string) error {
	problem := *web.AsProblem(err)
	if problem.Code == web.CodeInternal {
		return err
	}

	problem.FileName = name
	return &problem
}
