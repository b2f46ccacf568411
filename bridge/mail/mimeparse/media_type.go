// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"cmp"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// Media is a parsed Content-Type or Content-Disposition header.
type Media struct {
	Value  string // lower case
	Params map[string]string
}

func (m Media) is(prefix string) bool { return strings.HasPrefix(m.Value, prefix) }

// isMail reports whether mediaType denotes an attached message.
func isMail(mediaType string) bool {
	return mediaType == "message/rfc822" || mediaType == "message/global"
}

// parseMedia is a lenient mime.ParseMediaType. It accepts missing or unterminated quotes, repeated
// semicolons, duplicate parameters and stray words.
func parseMedia(s string) Media {
	value, rest, _ := strings.Cut(s, ";")
	value, _, _ = strings.Cut(strings.TrimSpace(value), " ")
	value, _, _ = strings.Cut(value, "\t")
	m := Media{Value: strings.ToLower(ToUTF8(value)), Params: map[string]string{}}
	if len(m.Value) > 100 {
		m.Value = ""
	}

	if rest == "" { // "text/plain charset=utf-8"
		if _, after, ok := strings.Cut(strings.TrimSpace(s), " "); ok && strings.Contains(after, "=") {
			rest = after
		}
	}

	for n := 0; rest != "" && n < 100; n++ {
		var key, val string
		key, val, rest = nextParam(rest)
		if _, have := m.Params[key]; key != "" && !have {
			m.Params[key] = val
		}
	}

	m.joinContinuations()
	return m
}

// nextParam parses the first parameter in s.
func nextParam(s string) (key, val, rest string) {
	s = strings.TrimLeft(s, "; \t")
	eq := strings.IndexByte(s, '=')
	if semi := strings.IndexByte(s, ';'); eq < 0 || (semi >= 0 && semi < eq) {
		_, rest, _ = strings.Cut(s, ";")
		return "", "", rest
	}

	key = strings.ToLower(strings.TrimSpace(s[:eq]))
	if i := strings.LastIndexAny(key, " \t"); i >= 0 {
		key = key[i+1:]
	}

	s = strings.TrimLeft(s[eq+1:], " \t")
	if !strings.HasPrefix(s, `"`) {
		val, rest, _ = strings.Cut(s, ";")
		return key, strings.TrimSpace(val), rest
	}

	val, rest = unquote(s[1:])
	return key, val, rest
}

// joinContinuations reassembles and decodes extended parameters (RFC 2231 §3, §4).
func (m *Media) joinContinuations() {
	type piece struct {
		n       int
		encoded bool
		val     string
	}

	pieces := map[string][]piece{}
	for key, val := range m.Params {
		base, tail, ok := strings.Cut(key, "*")
		if !ok || base == "" {
			continue
		}

		delete(m.Params, key)
		tail, encoded := strings.CutSuffix("*"+tail, "*")
		n, err := strconv.Atoi(strings.TrimPrefix(tail, "*"))
		if err != nil {
			n = 0
		}
		pieces[base] = append(pieces[base], piece{n, encoded, val})
	}

	for base, all := range pieces {
		slices.SortFunc(all, func(a, b piece) int { return cmp.Compare(a.n, b.n) })
		label := ""
		var raw []byte
		for i, p := range all {
			if p.encoded && i == 0 {
				if parts := strings.SplitN(p.val, "'", 3); len(parts) == 3 {
					label = parts[0]
					p.val = parts[2]
				}
			}

			if p.encoded {
				if un, err := url.PathUnescape(p.val); err == nil {
					p.val = un
				}
			}
			raw = append(raw, p.val...)
		}

		m.Params[base], _ = decodeCharset(raw, label)
	}
}

// fileName returns a part's safe file name, or "". Clients name an attached email after its subject, so
// it gets the extension that it needs to be opened.
func fileName(disposition, content Media) string {
	name := cmp.Or(
		desk.SafeFileName(decodeWords(disposition.Params["filename"])),
		desk.SafeFileName(decodeWords(content.Params["name"])),
	)
	if name != "" && isMail(content.Value) && !strings.EqualFold(path.Ext(name), ".eml") {
		return desk.SafeFileName(name + ".eml")
	}
	return name
}

// DefaultFileName generates a name for an unnamed part.
func DefaultFileName(n int, mediaType string) string {
	kind, sub, _ := strings.Cut(mediaType, "/")
	ext := ""
	switch {
	case isMail(mediaType):
		return "message-" + strconv.Itoa(n) + ".eml"
	case mediaType == "text/calendar":
		ext = ".ics"
	case mediaType == "text/plain":
		ext = ".txt"
	case kind == "image" || kind == "audio" || kind == "video" || mediaType == "application/pdf" || mediaType == "text/html":
		sub, _, _ = strings.Cut(sub, "+")
		if safeExt().MatchString(sub) {
			ext = "." + sub
		}
	}

	return "attachment-" + strconv.Itoa(n) + ext
}

var safeExt = lazyregexp.New(`^[a-z0-9]{1,5}$`)

// isExecutable reports whether a file with this extension can run code when opened.
func isExecutable(name string) bool {
	switch strings.ToLower(path.Ext(strings.TrimRight(name, ". "))) {
	case ".exe", ".com", ".scr", ".pif", ".msi", ".msp", ".bat", ".cmd", ".ps1", ".vbs", ".vbe", ".js", ".jse", ".wsf", ".wsh", ".hta",
		".cpl", ".jar", ".lnk", ".url", ".reg", ".iso", ".img", ".vhd", ".chm", ".scf", ".dll", ".app", ".command", ".desktop", ".sh",
		".html", ".htm", ".xhtml", ".svg", ".shtml", ".docm", ".dotm", ".xlsm", ".xltm", ".xlam", ".xll", ".pptm", ".potm", ".ppam", ".one", ".apk", ".appref-ms", ".gadget", ".inf", ".settingcontent-ms":
		return true
	}
	return false
}
