// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"syscall"
)

// ChownToDirOwner recursively chowns the named root-owned files in dir to dir's owner, so that a node
// running as that user can write them. It skips missing names, and does nothing unless run as root.
func ChownToDirOwner(dir string, names ...string) error {
	info, err := os.Stat(dir)
	if os.Geteuid() != 0 || errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("find the owner of %s: %w", dir, err)
	}

	owner, ok := info.Sys().(*syscall.Stat_t)
	if !ok || owner.Uid == 0 {
		return nil
	}

	root, err := os.OpenRoot(dir) // don't follow symlinks out of dir
	if err != nil {
		return fmt.Errorf("change the owner of %s: %w", dir, err)
	}
	defer root.Close()

	for _, name := range names {
		err := fs.WalkDir(root.FS(), name, func(path string, _ fs.DirEntry, err error) error {
			if err != nil {
				return err
			}

			info, err := root.Lstat(path)
			if err != nil {
				return err
			}
			if stat, ok := info.Sys().(*syscall.Stat_t); !ok || stat.Uid != 0 {
				return nil
			}
			return root.Lchown(path, int(owner.Uid), int(owner.Gid))
		})
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("change the owner of %s: %w", dir, err)
		}
	}

	return nil
}
