// SPDX-License-Identifier: Apache-2.0

package ctl

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"time"
)

// Call sends a command to the node running in dir and decodes the response into result, which may
// be nil. Handler errors are returned as *Error. If no node is listening, the error wraps
// ErrNotRunning. A command is not sent to a node that may ignore some of its arguments.
func Call(ctx context.Context, dir, cmd string, args, result any) error {
	if since, ok := argumentsSince[cmd]; ok {
		if err := require(ctx, dir, since); err != nil {
			return err
		}
	}

	r, err := send(ctx, dir, cmd, args)
	if err != nil {
		return err
	}
	return r.decode(cmd, result)
}

// send sends one request and returns the response, which may be a refusal.
func send(ctx context.Context, dir, cmd string, args any) (r response, err error) {
	raw, err := json.Marshal(args)
	if err != nil {
		return r, fmt.Errorf("encode arguments of %s: %w", cmd, err)
	}

	req, err := json.Marshal(request{cmd, raw, Version})
	if err != nil {
		return r, fmt.Errorf("encode %s: %w", cmd, err)
	}
	if len(req) >= maxRequest {
		return r, &Error{"too-large", fmt.Sprintf("%s: the arguments are too large", cmd)}
	}

	p, err := openDataDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return r, fmt.Errorf("%s: %w", dir, ErrNotRunning)
	}
	if errors.Is(err, fs.ErrPermission) {
		return r, fmt.Errorf("%s: %w", dir, errForbidden)
	}
	if err != nil {
		return r, err
	}
	defer p.close()

	var d net.Dialer
	c, err := d.DialContext(ctx, "unix", p.join(Name))
	if err != nil {
		if ctx.Err() != nil {
			return r, ctx.Err()
		}
		if errors.Is(err, fs.ErrPermission) {
			return r, fmt.Errorf("%s: %w", dir, errForbidden)
		}
		return r, fmt.Errorf("%s: %w", dir, ErrNotRunning)
	}
	defer c.Close()

	return exchange(ctx, c, cmd, append(req, '\n'))
}

// IsRunning reports whether a node responds in dir. The empty command is refused at once, even
// without a quorum.
func IsRunning(ctx context.Context, dir string) bool {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	return Code(Call(ctx, dir, "", nil, nil)) != ""
}

func exchange(ctx context.Context, c net.Conn, cmd string, req []byte) (r response, err error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout+handlerTimeout+writeTimeout)
	defer cancel()
	defer context.AfterFunc(ctx, func() { c.SetDeadline(time.Unix(1, 0)) })()

	var line []byte
	_, err = c.Write(req)
	if err == nil {
		line, err = readLine(c, maxResponse)
	}
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return r, errTimeout
	}
	if err != nil {
		return r, errors.Join(ctx.Err(), fmt.Errorf("request %s: %w", cmd, err))
	}

	if err := json.Unmarshal(line, &r); err != nil {
		return r, fmt.Errorf("response to %s: %w", cmd, err)
	}
	return r, nil
}

// decode returns the response's error, or stores its result in result, which may be nil.
func (r response) decode(cmd string, result any) error {
	if r.Code == UnknownCommand && r.Version < Version {
		return &Error{r.Code, r.Error + ", because it runs an older release; finish the upgrade first"}
	}
	if r.Error != "" {
		return &Error{r.Code, r.Error}
	}
	if result == nil {
		return nil
	}

	if err := json.Unmarshal(r.Result, result); err != nil {
		return fmt.Errorf("response to %s: %w", cmd, err)
	}
	return nil
}
