// SPDX-License-Identifier: Apache-2.0

package preflight

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"refdesk/cluster/lib/disk"
	"refdesk/cluster/store"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/datadir"
)

// osUser is a Unix user, as far as file permissions are concerned.
type osUser struct {
	name   string
	id     uint32
	groups []uint32
}

// Permissions reports configured files that the service user cannot read and directories that it
// cannot write. When run as root, it takes the service user to be the owner of the data directory,
// or of its parent if root owns it. Any other caller is assumed to be the service user, who has
// already tried to read the files.
func Permissions(file string, cfg config.Config) error {
	if _, err := os.Stat(cfg.Desk.Dir); err != nil {
		return nil // the desk is on another machine or not created yet
	}

	if os.Geteuid() != 0 {
		groups, _ := os.Getgroups() // on error, only the primary group is used
		u := lookupUser(uint32(os.Geteuid()), uint32(os.Getegid()))
		for _, g := range groups {
			u.groups = append(u.groups, uint32(g))
		}
		return checkWritable(cfg, u)
	}

	for _, dir := range []string{cfg.Desk.Dir, filepath.Dir(cfg.Desk.Dir)} {
		info, err := os.Stat(dir)
		if err != nil {
			return nil
		}
		if owner, ok := info.Sys().(*syscall.Stat_t); ok && owner.Uid != 0 {
			u := lookupUser(owner.Uid, owner.Gid)
			files := append(cfg.Files(), config.File{Key: "the configuration", Path: file})
			return errors.Join(checkReadable(files, u), checkWritable(cfg, u))
		}
	}

	return nil
}

// checkWritable checks the data directory, its subdirectories and database files, and the backup
// directory.
func checkWritable(cfg config.Config, u osUser) error {
	var all []error
	data := cfg.Desk.Dir
	paths := []string{cfg.Desk.Dir}
	entries, _ := os.ReadDir(data) // an inaccessible directory is reported below

	for _, e := range entries {
		if (e.IsDir() && e.Name() != disk.LostAndFound) || strings.HasPrefix(e.Name(), store.File) {
			paths = append(paths, filepath.Join(data, e.Name()))
		}
	}

	if i := slices.IndexFunc(paths, func(path string) bool { return !u.may(path, 0o2) }); i >= 0 {
		all = append(all, fmt.Errorf("desk.dir: %s, the service user, can't write %s; run chown -R %[1]s: %[3]s",
			u.name, paths[i], data))
	}
	if dir := cfg.Backup.Dir; dir != "" && !u.may(datadir.NearestExisting(dir), 0o2) {
		all = append(all, fmt.Errorf("backup.dir: %s, the service user, can't write %s; run install -d -o %[1]s -m 700 %[2]s",
			u.name, dir))
	}
	return errors.Join(all...)
}

// lookupUser returns a user with the name and supplementary groups from the user database, if
// available.
func lookupUser(id, group uint32) osUser {
	u := osUser{name: fmt.Sprint(id), id: id, groups: []uint32{group}}
	known, err := user.LookupId(fmt.Sprint(id))
	if err != nil {
		return u
	}

	u.name = known.Username
	groups, _ := known.GroupIds() // on error, only the primary group is used
	for _, s := range groups {
		if g, err := strconv.ParseUint(s, 10, 32); err == nil {
			u.groups = append(u.groups, uint32(g))
		}
	}
	return u
}

func checkReadable(files []config.File, u osUser) error {
	var all []error
	for _, f := range files {
		if blocked := u.blockedAt(f.Path); blocked != "" {
			all = append(all, fmt.Errorf("%s: %s, the service user, can't read %s, because it has no access to %s; change the owner, group or mode",
				f.Key, u.name, f.Path, blocked))
		}
	}
	return errors.Join(all...)
}

// blockedAt returns the first directory on the path that the user cannot traverse, or the file
// itself if it is unreadable. It returns "" if the file is readable or missing.
func (u osUser) blockedAt(file string) string {
	file, err := filepath.Abs(file)
	if err != nil {
		return ""
	}

	target, err := filepath.EvalSymlinks(file)
	if err != nil {
		return "" // the code that reads the file reports this
	}

	for _, path := range []string{file, target} { // both a symlink and its target must be reachable
		var dirs []string
		for dir := filepath.Dir(path); ; dir = filepath.Dir(dir) {
			dirs = append(dirs, dir)
			if dir == filepath.Dir(dir) {
				break
			}
		}

		for _, dir := range slices.Backward(dirs) {
			if !u.may(dir, 0o1) {
				return dir
			}
		}
	}

	if !u.may(target, 0o4) {
		return target
	}
	return ""
}

// may reports whether the user has a permission on path: 4 for read, 2 for write, 1 for execute. It
// assumes so if the file has an ACL.
func (u osUser) may(path string, perm fs.FileMode) bool {
	info, err := os.Stat(path)
	if err != nil {
		return true
	}

	stat, ok := info.Sys().(*syscall.Stat_t)
	if n, err := unix.Getxattr(path, "system.posix_acl_access", nil); !ok || (err == nil && n > 0) {
		return true
	}

	switch mode := info.Mode().Perm(); {
	case stat.Uid == u.id:
		return mode>>6&perm != 0
	case slices.Contains(u.groups, stat.Gid):
		return mode>>3&perm != 0
	default:
		return mode&perm != 0
	}
}
