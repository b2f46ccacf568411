// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"syscall"
)

// HandOver recursively chowns the named root-owned files in dir to dir's owner, so that a node
// running as that user can write them. It skips missing names, and does nothing unless run as root.
func HandOver(dir string, names ...string) error {
	info, err := os.Stat(dir)
	if os.Geteuid() != 0 || errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("look who owns %s: %w", dir, err)
	}

	owner, ok := info.Sys().(*syscall.Stat_t)
	if !ok || owner.Uid == 0 {
		return nil
	}

	place, err := os.OpenRoot(dir) // don't follow symlinks out of dir
	if err != nil {
		return fmt.Errorf("hand %s over to its owner: %w", dir, err)
	}
	defer place.Close()

	for _, name := range names {
		err := fs.WalkDir(place.FS(), name, func(path string, _ fs.DirEntry, err error) error {
			if err != nil {
				return err
			}

			info, err := place.Lstat(path)
			if err != nil {
				return err
			}
			if is, ok := info.Sys().(*syscall.Stat_t); !ok || is.Uid != 0 {
				return nil
			}
			return place.Lchown(path, int(owner.Uid), int(owner.Gid))
		})
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("hand %s over to its owner: %w", dir, err)
		}
	}

	return nil
}
