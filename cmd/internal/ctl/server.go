// SPDX-License-Identifier: Apache-2.0

package ctl

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"slices"
	"sync"
	"time"
)

// Handler runs one command. The result is marshalled to JSON. The client receives an error's
// message, and its code if it is an *Error. ctx is cancelled after 30 s or when the server stops.
type Handler func(ctx context.Context, args json.RawMessage) (result any, err error)

// OtherCommands is the key of an optional handler for the commands that have none of their own.
const OtherCommands = "*"

// Server serves the admin socket of a data directory.
type Server struct {
	listener *net.UnixListener
	dataDir  *dataDir
	handlers map[string]Handler
	log      *slog.Logger
	once     sync.Once
	conns    sync.WaitGroup
}

// Listen creates the socket in dir, which has to exist. Handlers are keyed by command and fixed
// from here on. A socket left behind by a killed node is replaced; one that still answers is an
// error.
func Listen(dir string, handlers map[string]Handler, log *slog.Logger) (*Server, error) {
	p, err := openDataDir(dir)
	if err != nil {
		return nil, err
	}

	l, err := p.listen()
	if err != nil {
		return nil, errors.Join(err, p.close())
	}
	return &Server{listener: l, dataDir: p, handlers: handlers, log: log}, nil
}

// listen creates the socket under a temporary name, restricts it to its owner, and only then renames it.
func (p *dataDir) listen() (*net.UnixListener, error) {
	if c, err := net.DialTimeout("unix", p.join(Name), time.Second); err == nil {
		return nil, errors.Join(fmt.Errorf("open admin socket: another node is running in %s", p.dir.Name()), c.Close())
	}

	tmp, err := os.MkdirTemp(p.path, ".adm-*") // mode 0700
	if err != nil {
		return nil, fmt.Errorf("open admin socket: %w", err)
	}
	defer os.RemoveAll(tmp)

	l, err := net.ListenUnix("unix", &net.UnixAddr{Name: tmp + "/s", Net: "unix"})
	if err != nil {
		return nil, fmt.Errorf("open admin socket: %w", err)
	}

	l.SetUnlinkOnClose(false)
	if err = os.Chmod(tmp+"/s", 0o600); err == nil {
		err = os.Rename(tmp+"/s", p.join(Name))
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open admin socket: %w", err), l.Close())
	}
	return l, nil
}

// Run serves until ctx ends or Close is called, and returns when every request is answered or cut
// off. It closes the server.
func (s *Server) Run(ctx context.Context) error {
	defer s.Close() // if removal fails, the next start replaces the socket
	ctx, cancel := context.WithCancel(ctx)
	stop := context.AfterFunc(ctx, func() { s.listener.Close() })
	defer s.conns.Wait()
	defer cancel()
	defer stop()

	slots := make(chan struct{}, maxConns)
	for {
		slots <- struct{}{}
		c, err := s.listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("accept on admin socket: %w", err)
		}

		s.conns.Go(func() {
			defer func() { <-slots }()
			s.serve(ctx, c)
		})
	}
}

// Close ends Run and removes the socket. It may be called twice.
func (s *Server) Close() error {
	var err error
	s.once.Do(func() {
		err = errors.Join(os.Remove(s.dataDir.join(Name)), ignoreClosed(s.listener.Close()), s.dataDir.close())
	})
	return err
}

func (s *Server) serve(ctx context.Context, c net.Conn) {
	defer c.Close()
	stop := context.AfterFunc(ctx, func() { c.SetReadDeadline(time.Unix(1, 0)) })
	defer stop()

	c.SetReadDeadline(time.Now().Add(readTimeout))
	if ctx.Err() != nil { // the deadline of AfterFunc may just have been overwritten
		return
	}

	resp := s.handle(ctx, c)
	resp.Version = Version
	b, err := json.Marshal(resp)
	if err != nil || len(b) >= maxResponse {
		b, _ = json.Marshal(response{Error: "the response is too large for the admin socket", Code: "too-large", Version: Version})
	}

	c.SetWriteDeadline(time.Now().Add(writeTimeout))
	if _, err := c.Write(append(b, '\n')); err != nil {
		s.log.Debug("admin socket: failed to send response", "err", err)
	}
}

func (s *Server) handle(ctx context.Context, r io.Reader) response {
	line, err := readLine(r, maxRequest)
	if err != nil {
		return response{Error: err.Error(), Code: "bad-request"}
	}

	var req request
	if err := json.Unmarshal(line, &req); err != nil {
		return response{Error: "the request is not a JSON object", Code: "bad-request"}
	}

	h, ok := s.handlers[req.Cmd]
	if !ok {
		h, ok = s.handlers[OtherCommands]
	}
	if !ok {
		return response{Error: fmt.Sprintf("this node does not know the command %q; use the refdesk program that the node runs", req.Cmd), Code: UnknownCommand}
	}
	if req.Version < Version && slices.Contains(currentCLICommands, req.Cmd) {
		return response{Error: errOlderCLI.Text, Code: errOlderCLI.Code}
	}

	ctx, cancel := context.WithTimeout(ctx, handlerTimeout)
	defer cancel()

	result, err := h(ctx, req.Args)
	if e, ok := errors.AsType[*Error](err); ok {
		return response{Error: e.Text, Code: e.Code}
	}
	if err != nil {
		return response{Error: err.Error()}
	}

	b, err := json.Marshal(result)
	if err != nil {
		return response{Error: "the response cannot be encoded as JSON"}
	}
	return response{Result: b}
}

// readLine reads a line of at most limit bytes, including the newline.
func readLine(r io.Reader, limit int64) ([]byte, error) {
	lr := &io.LimitedReader{R: r, N: limit}
	line, err := bufio.NewReader(lr).ReadBytes('\n')
	switch {
	case err == nil:
		return line, nil
	case err == io.EOF && lr.N == 0:
		return nil, fmt.Errorf("a line has more than %d bytes", limit)
	case err == io.EOF:
		return nil, errors.New("the line is truncated")
	}

	return nil, fmt.Errorf("read line: %w", err)
}

func ignoreClosed(err error) error {
	if errors.Is(err, net.ErrClosed) {
		return nil
	}
	return err
}
