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
// ErrNotRunning.
func Call(ctx context.Context, dir, cmd string, args, result any) error {
	raw, err := json.Marshal(args)
	if err != nil {
		return fmt.Errorf("encode arguments of %s: %w", cmd, err)
	}

	req, err := json.Marshal(request{cmd, raw})
	if err != nil {
		return fmt.Errorf("encode %s: %w", cmd, err)
	}
	if len(req) >= maxRequest {
		return &Error{"too-large", fmt.Sprintf("%s: the arguments are too large", cmd)}
	}

	p, err := openDataDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s: %w", dir, ErrNotRunning)
	}
	if errors.Is(err, fs.ErrPermission) {
		return fmt.Errorf("%s: %w", dir, errForbidden)
	}
	if err != nil {
		return err
	}
	defer p.close()

	var d net.Dialer
	c, err := d.DialContext(ctx, "unix", p.join(Name))
	if err != nil {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if errors.Is(err, fs.ErrPermission) {
			return fmt.Errorf("%s: %w", dir, errForbidden)
		}
		return fmt.Errorf("%s: %w", dir, ErrNotRunning)
	}
	defer c.Close()

	return exchange(ctx, c, cmd, append(req, '\n'), result)
}

// IsRunning reports whether a node responds in dir. The empty command is refused at once, even
// without a quorum.
func IsRunning(ctx context.Context, dir string) bool {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	return Code(Call(ctx, dir, "", nil, nil)) != ""
}

func exchange(ctx context.Context, c net.Conn, cmd string, req []byte, result any) error {
	ctx, cancel := context.WithTimeout(ctx, readTimeout+handlerTimeout+writeTimeout)
	defer cancel()
	defer context.AfterFunc(ctx, func() { c.SetDeadline(time.Unix(1, 0)) })()

	var line []byte
	_, err := c.Write(req)
	if err == nil {
		line, err = readLine(c, maxResponse)
	}
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return errTimeout
	}
	if err != nil {
		return errors.Join(ctx.Err(), fmt.Errorf("request %s: %w", cmd, err))
	}

	var r response
	if err := json.Unmarshal(line, &r); err != nil {
		return fmt.Errorf("response to %s: %w", cmd, err)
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
