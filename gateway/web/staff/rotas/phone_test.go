// SPDX-License-Identifier: Apache-2.0

package rotas_test

import (
	"testing"
	"time"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserRotaStartsAtTodayOnPhones(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	for v.Store.Now().Std().Weekday() != time.Tuesday {
		v.AdvanceClock(24 * time.Hour)
	}

	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Resize(390, 480) // in a shorter window, the whole page scrolls instead
	s.Open("/rota/reference")
	s.WaitFor(`$(".calendar").scrollTop > 0 && Math.abs($(".calendar").scrollTop - $(".calendar .current").offsetTop) < 2`)
}
