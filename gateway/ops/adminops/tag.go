// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// TagRename renames one of a department's tags, or merges it into another.
type TagRename struct {
	Department string
	Was, Now   string
}

var tagMessages = errorMessages{
	desk.FieldTag:    "That tag has just been changed by a colleague. Please try again.",
	desk.FieldNewTag: "Enter a new name of at most 64 characters.",
	desk.FieldFormerTags: fmt.Sprintf(
		"A department can keep %d earlier tag names. To rename another tag, first separate one that you no longer need.",
		desk.MaxFormerTags),
	"topics": departmentMessages["topics"],
}

// RenameTag renames or merges a tag, ignoring the case of both names, and describes the result.
// Repeating a rename changes nothing.
func (m Manager) RenameTag(ctx context.Context, x TagRename) (message string, err error) {
	d, err := m.Department(ctx, x.Department)
	if err != nil {
		return "", err
	}

	used, err := read(ctx, m, desk.Reader.UsedTags, d)
	if err != nil {
		return "", err
	}

	was := wording.OneLine(x.Was)
	now := wording.OneLine(x.Now)
	current := d.CurrentTag(was)
	isEarlierName := !strings.EqualFold(current, was)
	sameTag := d.MatchesTag([]string{was}, now)
	position := indexFold(used, was)
	switch {
	case was == "":
		return "", invalid(desk.FieldTag, "Choose the tag to rename.")
	case now == "":
		return "", tagMessages.invalid(desk.FieldNewTag)
	case isEarlierName && sameTag:
		return fmt.Sprintf("“%s” already counts as “%s”.", was, current), nil
	case isEarlierName:
		return "", invalid(desk.FieldTag, fmt.Sprintf("“%s” already counts as “%s”. Rename that tag, or separate “%[1]s” first.", was, current))
	case position < 0:
		return "", invalid(desk.FieldTag, fmt.Sprintf("%s has no tag “%.100s”.", d.Name, was))
	case used[position] == now:
		return fmt.Sprintf("The tag is already called “%s”.", now), nil
	case !sameTag && !strings.EqualFold(d.CurrentTag(now), now):
		return "", invalid(desk.FieldNewTag, fmt.Sprintf(
			"“%s” is an earlier name of “%s”. To merge with that tag, enter “%[2]s”. Otherwise, separate “%[1]s” first.", now, d.CurrentTag(now)))
	}

	rename := &desk.RenameTag{Department: d.ID, Was: used[position], Now: now}
	message = "“%s” was renamed to “%s”, in past periods too."
	if i := indexFold(used, now); i >= 0 && !sameTag {
		rename.Now = used[i]
		rename.InUse = true
		message = "“%s” was merged into “%s”, in past periods too."
	}

	if err := m.commit(ctx, rename, tagMessages); err != nil {
		return "", err
	}
	return fmt.Sprintf(message, rename.Was, rename.Now), nil
}

// SeparateTag makes an earlier name a tag of its own again, and describes the result.
func (m Manager) SeparateTag(ctx context.Context, department, name string) (message string, err error) {
	before, err := m.Department(ctx, department)
	if err != nil {
		return "", err
	}

	i := slices.IndexFunc(before.FormerTags, func(f desk.FormerTag) bool { return strings.EqualFold(f.Was, name) })
	if i < 0 {
		return "", invalid(desk.FieldFormerTags, fmt.Sprintf("“%.100s” is not an earlier name of any tag.", name))
	}

	err = m.commit(ctx, &desk.SeparateTag{Department: before.ID, Name: name}, tagMessages)
	if err != nil {
		return "", err
	}

	former := before.FormerTags[i]
	message = wording.SeparatedTags([]desk.FormerTag{former})
	if former.Listed && !former.OnlyChangesCase() && len(before.Tags) > 0 {
		message += " It is back on the list of tags."
	}
	return message, nil
}
