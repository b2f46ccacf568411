// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestMentionsInReasons(t *testing.T) {
	for _, tc := range []struct {
		role       desk.Role
		body, want string
		messages   int
	}{
		{desk.RoleOperator, "!ban @jose secret", "banned", 1},
		{desk.RoleOperator, "!transfer ben @jose secret", "offered to Ben", 1},
		{desk.RoleOperator, "!transfer nobody @jose", "Not transferred", 0},
		{desk.RoleOperator, "!ban @josie", "No colleague is called @josie", 0},
		{desk.RoleOperator, "!urgent @jose secret", "José can’t read", 0},
		{desk.RoleTrainee, "!ban @jose secret", "José can’t read", 0},
		{desk.RoleTrainee, "!transfer jose @jose secret", "offered to José", 1},
	} {
		t.Run(fmt.Sprint(tc.role, tc.body), func(t *testing.T) {
			s, c := newRoleDesk(t, tc.role)
			recorder := &messageRecorder{Store: s}
			c.store = recorder

			a := handle(t, c, Input{Actor: staff("sally"), Conversation: Conversation{Chat: 1}, Body: tc.body})
			want := slices.Repeat([]string{"kim: I mentioned you in a note on chat 1."}, tc.messages)
			if !strings.Contains(a.Text, tc.want) || !slices.Equal(recorder.sent, want) {
				t.Errorf("got %q and messages %q, want %q and %q", a.Text, recorder.sent, tc.want, want)
			}
		})
	}
}

type messageRecorder struct {
	desk.Store
	sent []string
}

func (s *messageRecorder) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	if m, ok := r.Command.(*desk.SendDirectMessage); ok {
		s.sent = append(s.sent, m.To+": "+m.Body)
	}
	return s.Store.Do(ctx, r)
}
