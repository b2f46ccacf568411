// SPDX-License-Identifier: Apache-2.0

package web

import (
	"net/url"
	"strings"
)

// filePath is the URL prefix of downloads, which have the form /f/ID/NAME.
const filePath = "/f/"

// FileURL returns a file's download URL. base has no trailing slash, as in
// "https://files.desk.example". Only id identifies the file; name is cosmetic.
func FileURL(base, id, name string) string {
	u := base + filePath + url.PathEscape(id)
	if name == "" {
		return u
	}
	return u + "/" + url.PathEscape(name)
}

// FileID extracts the file ID from a URL built by FileURL. The caller must check the host.
func FileID(rawURL string) (id string, ok bool) {
	u, err := url.Parse(rawURL)
	if err != nil {
		return "", false
	}
	path, ok := strings.CutPrefix(u.Path, filePath)
	id, _, _ = strings.Cut(path, "/")
	return id, ok && id != ""
}
